#!/usr/bin/env bash
# A smoke test for CI. It builds the packages with build.sh, as an operator does, and checks
# that both have a whole manual, and that the server in the .deb serves a put and a get. It
# installs only what the build needs.
set -euo pipefail

packaging=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
scratch=$(mktemp -d)
server=
trap '[[ ! $server ]] || { kill "$server"; wait "$server"; } || true; rm -rf "$scratch"' EXIT
cd "$scratch"

"$packaging/build.sh"
dpkg-deb --extract raft-kv.deb root
mkdir tarball
tar -C tarball -xzf raft-kv.tar.gz ./usr/bin/raft-server ./usr/share/doc
for unpacked in root tarball; do
  python3 -B "$packaging/../tests/product/installed_manual_test.py" \
    "$unpacked/usr/share/doc/raft-kv"
done

# An operator's machine lacks the compiler's C++ library, so each program must use the package's.
for program in root/usr/bin/raft-{server,client} root/usr/lib/raft-kv/console/launcher; do
  library=$(ldd "$program" | awk '$1 ~ /^libstdc/ { print $3 }')
  [[ $library -ef root/usr/lib/raft-kv/libstdc++.so.6 ]] ||
    { echo "$program uses $library." >&2; exit 1; }
done

# Two free ports, which the kernel picks.
python3 - >cluster.json <<'END'
import json, socket
sockets = {name: socket.create_server(("127.0.0.1", 0)) for name in ("client", "peer")}
node = {name: "%s:%d" % listener.getsockname() for name, listener in sockets.items()}
print(json.dumps({"cluster_id": "package", "nodes": [{"id": 1, **node}]}))
END
root/usr/bin/raft-server --cluster cluster.json --id 1 --data-dir data &
server=$!
root/usr/bin/raft-client --cluster cluster.json put greeting hello
[[ $(root/usr/bin/raft-client --cluster cluster.json get greeting) == hello ]]
echo "The package's server serves a put and a get."
