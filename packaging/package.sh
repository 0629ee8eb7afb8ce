#!/usr/bin/env bash
# package.sh deb|tar OUTPUT VERSION "SCRIPT..." FILE=PATH...
#
# Packs each FILE as PATH. A .deb also has the SCRIPTs, which dpkg runs. The build is
# reproducible: the same files give the same bytes. Different files give a .deb of a
# different version, because apt skips a package whose version is installed already.
set -euo pipefail
shopt -s inherit_errexit
umask 022

# All files get the date of the Raft paper, because lintian rejects dates before 1975.
export LC_ALL=C SOURCE_DATE_EPOCH=1403136000

format=$1 output=$2 version=$3
read -ra scripts <<<"$4"
shift 4
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
chmod 755 "$root"

programs=()
for item in "$@"; do
  path=$root/${item#*=} mode=644
  if [[ $path == */bin/* || $path == */launcher ]]; then
    programs+=("$path") mode=755
  fi
  install -D -m "$mode" "${item%%=*}" "$path"
  if [[ $path == */man/* ]]; then gzip -9n "$path"; fi
done
strip --remove-section=.comment --remove-section=.note "${programs[@]}"

# The compiler's own libraries. Each package has them, because a distribution's are too old.
readonly runtime='^lib(stdc[+][+]|gcc_s)[.]'

# tools/stage.bzl makes the programs look for their libraries here.
readonly libraries=$root/usr/lib/raft-kv

# Copies those of the programs' shared libraries whose names match the regular expression $1.
add_libraries() {
  local library files
  mapfile -t files < <(ldd "${programs[@]}" |
    awk -v names="$1" '$2 == "=>" && $1 ~ names { print $3 }' | sort -u)
  for library in "${files[@]}"; do
    install -D -m 644 -t "$libraries" "$library"
    strip "$libraries/${library##*/}"
  done
}

# Prints a .deb's Depends: the packages of the other shared libraries that the programs need,
# in at least the version on this machine. They differ between Debian and Ubuntu.
depends() {
  local names package version
  mapfile -t names < <(objdump -p "${programs[@]}" |
    awk -v folder="$HOSTTYPE-linux-gnu" -v runtime="$runtime" \
      '$1 == "NEEDED" && $2 !~ runtime { print "*/" folder "/" $2 }' | sort -u)
  dpkg-query -S "${names[@]}" | sed 's/: .*//' | sort -u |
    xargs dpkg-query -W -f='${Package} ${Version}\n' |
    while read -r package version; do
      printf '%s (>= %s), ' "$package" "${version%-*}"
    done
  echo "systemd-standalone-sysusers | systemd"
}

# The tarball has all libraries. The C library is included, because an older one lacks symbols
# that the other libraries need. So the programs also need its dynamic loader. Perl patches
# that path into them, which works because the new path is shorter.
add_loader() {
  local loader
  loader=$(ldd "$root/usr/bin/raft-server" | awk '$1 ~ /ld-linux/ { print $1 }')
  install -m 755 "$loader" "$libraries/ld.so"
  # shellcheck disable=SC2016 # Perl's variables.
  LOADER=$loader perl -0777 -pi -e '
    my $own = "/usr/lib/raft-kv/ld.so";
    s/\Q$ENV{LOADER}\E\0/$own . "\0" x (length($&) - length($own))/e' \
    "${programs[@]}"
}

if [[ $format == tar ]]; then
  add_libraries .
  add_loader
  tar -C "$root" --sort=name --owner=0 --group=0 --numeric-owner \
    --mtime=@$SOURCE_DATE_EPOCH -cf - . | gzip -9n >"$output"
  exit
fi

add_libraries "$runtime"

# The full version is VERSION+TIME.CHECKSUM. The time comes from tools/commit.sh, and the
# checksum from the package's files.
time=$(sed -n 's/^STABLE_PACKAGE_TIME //p' bazel-out/stable-status.txt 2>/dev/null ||
  true)
content=$(cd "$root" && find . -type f | sort | xargs sha256sum | sha256sum)
version+=+${time:-0}.${content:0:7}

packages=$(depends)
documents=$root/usr/share/doc/raft-kv
printf 'raft-kv (%s) stable; urgency=medium\n\n  * %s\n\n -- %s  %s\n' \
  "$version" "CHANGELOG.md, beside this file, says what has changed." \
  "The Raft course <course@example.org>" \
  "$(date -uRd @$SOURCE_DATE_EPOCH)" | gzip -9n >"$documents/changelog.gz"
mkdir "$root/DEBIAN"
for script in "${scripts[@]}"; do
  install -m 755 "$script" "$root/DEBIAN"
done
cat >"$root/DEBIAN/control" <<END
Package: raft-kv
Version: $version
Architecture: $(dpkg --print-architecture)
Maintainer: The Raft course <course@example.org>
Installed-Size: $(du -k --apparent-size -s --exclude=DEBIAN "$root" | cut -f1)
Depends: $packages
Section: database
Priority: optional
Description: replicated key/value store on three or five machines
 An acknowledged write survives the death of any minority of the machines, and
 a read at any of them sees it. Clients speak HTTP and JSON.
 .
 The package has the server, which systemd runs, and a client for the shell.
END
(cd "$root" && find usr -type f | sort | xargs md5sum) >"$root/DEBIAN/md5sums"
chmod 644 "$root"/DEBIAN/{control,md5sums}
find "$root" -exec touch -h -d @$SOURCE_DATE_EPOCH {} +
dpkg-deb --root-owner-group -Zxz --threads-max=1 --build "$root" "$output" >/dev/null
