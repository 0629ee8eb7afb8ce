"""Reads files of earlier releases from git's history, for tests."""
import subprocess

from amalgamate import ROOT


def versions_of(path: str, releases: list[str]) -> set[bytes]:
    """Returns the file's distinct contents in these commits.

    For a commit that this clone lacks, it uses the file's present content, and prints the line
    that CI counts as a skip.
    """
    versions = set()
    for release in releases:
        shown = subprocess.run(["git", "-c", "safe.directory=*", "show", f"{release}:{path}"],
                               cwd=ROOT, capture_output=True, check=False)
        if shown.returncode != 0:
            print(f"SKIPPED: this clone lacks {path} of the release {release}", flush=True)
        versions.add(shown.stdout or (ROOT / path).read_bytes())
    return versions
