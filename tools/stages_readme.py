"""The README.md of a stage's git tag. That of `main` names stages which the tag lacks."""
import re

# The chapters link to this section of the course's README, and it is true at each tag.
KEPT_SECTION = "What each stage survives"

OPENING = "# Raft, up to stage "

TEXT = OPENING + """{number}

This is the tag `{stage}` of a course on the Raft consensus algorithm, in C++23. It has the
course's files without any stage after this one. The manual and the tools are those of the whole
course, so they may name a stage that is not here. `git switch main` takes you to all stages.

| Stage | Chapter |
|---|---|
{rows}

## On your machine

The first command installs what is missing, on Debian or Ubuntu, and runs this stage's tests.

```sh
./check {stage}
bazel run //{stage}:server
```

Then, in another terminal:

```sh
bazel run //{stage}:client -- put greeting hello
python3 tools/stages.py diff {number}   # what this stage adds
```

## More to read

[docs/stages.md](docs/stages.md) says how to read, test and debug a stage, and
[TESTS.md]({stage}/TESTS.md) lists this stage's tests.
"""


def is_of_tag(readme: str) -> bool:
    """Whether readme_of_tag() has written this README."""
    return readme.startswith(OPENING)


def readme_of_tag(titles: dict[str, str], readme: str) -> str:
    """`titles` has the title of each chapter of the tag, by the stage's folder. The last
    stage is the tag's own. `readme` is the course's README.md."""
    rows = [f"| `{stage}` | [{title}]({stage}/README.md) |"
            for stage, title in titles.items()]
    text = TEXT.format(number=len(titles) - 1, stage=list(titles)[-1], rows="\n".join(rows))
    if section := re.search(rf"^## {KEPT_SECTION}\n.*?(?=^## )", readme, re.M | re.S):
        # A link of that section may lead into a later stage, so only its text stays.
        text += "\n" + re.sub(r"\[([^]]+)\]\([^)]+\)", r"\1", section[0]).rstrip() + "\n"
    return text
