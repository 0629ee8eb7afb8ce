#!/bin/sh
# Bazel's workspace status command: see .bazelrc. It prints the commit from which the
# programs are built, and the time for the packages' version. That is the commit's time, so
# that a later commit has a greater version, or the current time if the tree has uncommitted
# changes.

# The workspace may consist of symbolic links to the source tree: see setup.sh.
CDPATH='' cd -P tools || exit

# `git archive` puts the commit here, by .gitattributes.
# shellcheck disable=SC2016
archived='$Format:%H %ct$'

case $archived in
  \$*)
    # The placeholder is still there, so this is a checkout, not an archive.
    # With an explicit GIT_DIR, git also reads a repository that another user owns, as when
    # root builds the package.
    export GIT_DIR=../.git GIT_WORK_TREE=..
    commit=$(git describe --always --abbrev=40 --exclude='*' --dirty=-changed \
      2>/dev/null)
    case $commit in
      '' | *-changed) time=$(date +%s) ;;
      *) time=$(git log -1 --format=%ct) ;;
    esac
    ;;
  *)
    commit=${archived% *}
    time=${archived#* }
    ;;
esac
# An unknown commit is no error: the programs then say that they don't know it.
if [ -n "$commit" ]; then echo "BUILD_SCM_REVISION $commit"; fi
echo "STABLE_PACKAGE_TIME $(date -u -d "@$time" +%Y%m%d.%H%M%S)"
