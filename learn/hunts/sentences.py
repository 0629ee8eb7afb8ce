"""The sentences of a verdict, for judge.py and for the web site's page (book/hunt).

The page only replaces each {name}, so a field has no format and no attribute.
"""
SENTENCES = {
    "does_not_compile": "It does not compile:\n{said}",
    "own_fixture": "\nEach TEST derives from the type named Fixture. So give your helper another "
                   "name, or declare it as `struct Fixture : Test`.",
    "ends_early": "The program ends before any test{where}:\n{said}",

    # Objections to a test.
    "fails": "Not valid: {title} fails on a correct {subject}{where}:\n{said}",
    "crashes": "Not valid: {title} crashes on a correct {subject}{where}:\n{said}",
    "cores_check": "\nThat CHECK is the core's. Would a correct node send your request?",
    "too_slow": "Too slow: {title} {fate} on a correct {subject}{where}. Look for an endless loop, or "
                "for work that is repeated though nothing has changed.",
    "too_strict": "Too strict: {title} passes on the course's {subject}, but fails{where} on another "
                  "correct one. There, {difference}:\n{said}",
    "announcing": "its leader announces a commit at once, and not with the next heartbeat (Fig. 2)",
    "copied": "Copied from the output: {title} expects {number}, which looks like a checksum of "
              "the core's behaviour. Such a test would pass on a buggy core too, had you copied "
              "the number from that one, so its finds do not count. Work out each expected value "
              "from the paper, and assert it.",

    # The fate of a bug.
    "is_found": "Bug {number} is found by {title}{where}{also}. Its {subject} breaks this rule: "
                "{rule}. {shipped}",
    "also": " (also by {titles})",
    "only_crashes": "Bug {number} only crashes {title}{where}. That does not count: an assertion "
                    "of yours must fail first.\n{said}",
    "hides": "Bug {number} hides. Read {place}.",

    # A test that passes on every core.
    "core_cannot_fail": "{title} cannot fail: it passes even if the nodes respond at random.",
    "store_cannot_fail": "{title} cannot fail: it passes even if the store responds at random.",
    "finds_nothing": "{title} is valid, and finds no bug.",
    "prints": " It prints:\n{said}",

    "found": "Found: {count} of {all}.",
    "done": " Done.",
}

# How an endless loop ends, by what the test's trial says.
EXHAUSTED = {"CPU time limit": "uses up its CPU time", "std::bad_alloc": "uses up its memory",
             "It printed without end": "prints without end",
             "It did not end within": "does not end"}


def say(name: str, **fields: object) -> str:
    return SENTENCES[name].format(**fields)
