"""Templates for the verdict on a learner's tests in a hunt. judge.py and the web site's page
(book/hunt) both use them.

{title} is a test's name, {where} its failing line (", at line 12"), and {said} its output.
{subject} is "core" or "store": the code under test. {place} is where a rule is stated, such as
"§5.2". {shipped} is empty, or a sentence on a real project that had the same bug.

The page only replaces each {name}, so a field must have no format specifier and no attribute.
"""
SENTENCES = {
    "does_not_compile": "It does not compile:\n{said}",
    "own_fixture": "\nEach TEST derives from the type named Fixture. So give your helper another "
                   "name, or declare it as `struct Fixture : Test`.",
    "field_order": "\nC++ needs the fields in the order in which the header declares them. For a "
                   "Follower, that is `.term`, `.log`, and then `.voted_for`.",
    "ends_early": "The program ends before any test{where}:\n{said}",

    # Objections to a test.
    "fails": "Not valid: {title} fails on a correct {subject}{where}:\n{said}",
    "crashes": "Not valid: {title} crashes on a correct {subject}{where}:\n{said}",
    "cores_check": "\nThat CHECK is the core's. Would a correct node send your request?",
    "too_slow": "Too slow: {title} {fate} on a correct {subject}{where}. Look for an endless loop, or "
                "for work that is repeated though nothing has changed.",
    "too_strict": "Too strict: {title} passes on the course's {subject}, but fails{where} on another "
                  "correct one. There, {difference}:\n{said}",
    # One {difference} of "too_strict".
    "announcing": "its leader announces a commit at once, and not with the next heartbeat (Fig. 2)",
    "copied": "Copied from the output: {title} expects {number}, which looks like a checksum of "
              "the core's behaviour. Such a test would pass on a buggy core too, had you copied "
              "the number from that one, so its finds do not count. Work out each expected value "
              "from the paper, and assert it.",

    # Whether a bug is found.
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

# Maps a phrase in the output of a test that has exceeded a limit to the {fate} of "too_slow".
EXHAUSTED = {"CPU time limit": "uses up its CPU time", "std::bad_alloc": "uses up its memory",
             "It printed without end": "prints without end",
             "It did not end within": "does not end"}


def say(name: str, **fields: object) -> str:
    """Returns the template with this name, with its fields filled in."""
    return SENTENCES[name].format(**fields)
