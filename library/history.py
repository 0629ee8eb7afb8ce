"""Files as releases had them, for tests."""
import subprocess

from amalgamate import ROOT


def versions_of(path: str, releases: list[str]) -> set[bytes]:
    """Today's text stands in for that of a release which this clone does not have."""
    shown = (subprocess.run(["git", "-c", "safe.directory=*", "show", f"{release}:{path}"],
                            cwd=ROOT, capture_output=True, check=False) for release in releases)
    return {one.stdout or (ROOT / path).read_bytes() for one in shown}
