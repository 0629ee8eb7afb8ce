"""`stages.py tags`: makes a git tag for each stage, which has the course up to that stage."""
from __future__ import annotations

import re
import tempfile

import stages_readme
from stages_git import Git

_LIST = "tools/stages.bzl"

# With a fixed author and date, the same course gives the same commits.
_AUTHOR = {f"GIT_{role}_{what}": text for role in ("AUTHOR", "COMMITTER")
           for what, text in (("NAME", "The course"), ("DATE", "1403136000 +0"),
                              ("EMAIL", "course@example.org"))}


def whole_course(git: Git) -> str | None:
    """The revision to make the tags from: HEAD, unless that is a stage's tag or
    builds on one, and so lacks the later stages. Then it is the main branch, or
    None in a clone without one."""
    if not stages_readme.is_of_tag(git("show", "HEAD:README.md")):
        return "HEAD"
    branches = git("for-each-ref", "--format=%(refname)", "refs/heads/main",
                   "refs/remotes/origin/main").split()
    return branches[0] if branches else None


def commits_of_stages(git: Git, course: str) -> dict[str, str]:
    """A line of commits, by the stage's name: the tree of the revision `course`
    without the stages that come later, and with a README of its own. It overwrites
    the index of `git`."""
    whole_list = git("show", f"{course}:{_LIST}")
    stages = re.findall(r'^    "(stage\w+)",', whole_list, re.MULTILINE)
    parent: list[str] = []
    titles = {}  # of the chapters so far, by stage
    commits = {}
    for number, stage in enumerate(stages, 1):
        git("read-tree", course)
        text = whole_list
        for later in stages[number:]:
            files = git("ls-files", "-z", later)
            git("update-index", "--force-remove", "-z", "--stdin", data=files)
            text = text.replace(f'    "{later}",\n', "")
        titles[stage] = git("show", f"{course}:{stage}/README.md").split("\n")[0].lstrip("# ")
        readme = stages_readme.readme_of_tag(titles, git("show", f"{course}:README.md"))
        for path, content in (_LIST, text), ("README.md", readme):
            blob = git("hash-object", "-w", "--stdin", data=content).strip()
            git("update-index", "--cacheinfo", f"100644,{blob},{path}")
        commits[stage] = git("commit-tree", git("write-tree").strip(), *parent,
                             data=titles[stage] + "\n").strip()
        parent = ["-p", commits[stage]]
    return commits


def make(git: Git, may_move: bool) -> None:
    """Creates the tags that are missing. It leaves the working tree and the index alone."""
    course = whole_course(git)
    if course is None:
        print("No tag was changed: this clone is at a stage's tag, and has no branch main.\n"
              "To get the other stages, run `git fetch origin main:main`, and then this "
              "command again.")
        return
    with tempfile.TemporaryDirectory(prefix="stages-") as scratch:
        with_own_index = Git(git.root, {**_AUTHOR, "GIT_INDEX_FILE": f"{scratch}/index"})
        commits = commits_of_stages(with_own_index, course)
    has_kept = False
    for name, commit in commits.items():
        # The second name is that of a signed tag's commit.
        there = git("for-each-ref", "--format=%(objectname) %(*objectname)",
                    f"refs/tags/{name}").split()
        if commit in there:
            print(f"{name}: up to date")
        elif there and not may_move:
            print(f"{name}: kept, but it is of another version of the course")
            has_kept = True
        else:
            git("tag", "--no-sign", "--force", name, commit)
            print(f"{name}: {'moved' if there else 'created'}")
    if has_kept:
        print("To move the kept tags to this version: python3 tools/stages.py tags --force")
