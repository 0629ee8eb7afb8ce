#!/usr/bin/env python3
"""docs/api.md has all that a client can send and get.

The page's tables are compared with the last stage's sources. The commands of
the page are run by chapters_test.
"""
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = (ROOT / "docs/api.md").read_text(encoding="utf-8")
STAGE_APIS = ["stage8_membership/server/api*.cc", "stage8_membership/extras/server/api*.cc"]


def rows(heading):
    """The cells of the tables below the heading, up to the next of its rank."""
    section = re.search(rf"^{heading}$(.*?)(?=^## |\Z)", PAGE,
                        re.MULTILINE | re.DOTALL)[1]
    lines = [line for line in section.split("\n") if line.startswith("| ")]
    return [[cell.strip() for cell in line.strip("|").split(" | ")]
            for line in lines]


def sources(*patterns):
    return "\n".join(path.read_text(encoding="utf-8") for pattern in patterns
                     for path in sorted(ROOT.glob(pattern))
                     if "_test" not in path.name)


class ApiPageTest(unittest.TestCase):
    maxDiff = None

    def test_each_route_has_a_row(self):
        source = sources(*STAGE_APIS)
        constants = dict(re.findall(r'string_view (k\w+) = "(.*?)"', source))
        routes = {f"{method} {constants.get(path, path.strip(chr(34)))}"
                  for method, path in re.findall(
                      r'^    \{"([A-Z]+)",\s+("[^"]+"|k\w+),\s+&(?:Api|Front)::',
                      source, re.MULTILINE)}
        # The sources have the route "/v1/kv/" where the page has "/v1/kv/{key}", so cut off
        # placeholders and queries.
        on_page = {re.sub(r"\{.*|\?.*", "", row[0].strip("`"))
                   for row in rows("## Requests") if row[0].startswith("`")}
        self.assertGreater(len(routes), 10)
        self.assertEqual(routes, on_page)

    def test_each_error_has_a_row_with_its_status(self):
        source = sources(*STAGE_APIS, "common/api/api_*.cc",
                         "common/net/http/http_*.cc")
        errors = set(re.findall(r'(\d{3}),\s*(?:error\()?"(\w+)"', source))
        codes = set(re.findall(r'\bcode = "(\w+)"', source))
        on_page = {(status, row[1].strip("`")) for row in rows("## Errors")
                   for status in re.findall(r"\d{3}", row[0])}
        self.assertGreater(len(errors), 15)
        self.assertEqual(set(), errors - on_page)
        self.assertEqual({code for _, code in errors} | codes,
                         {code for _, code in on_page})

    def test_each_parameter_and_header_is_there(self):
        source = sources(*STAGE_APIS, "common/api/api_*.cc")
        names = (re.findall(r'query_\w+\(request, "(\w+)"\)', source)
                 + re.findall(r'"(Raft-[\w-]+)"', source))
        self.assertGreater(len(names), 8)
        self.assertEqual([], [name for name in names
                              if not re.search(rf"\b{name}\b[=`:]", PAGE)])

    def test_the_help_to_which_the_page_refers_has_each_exit_status(self):
        header = sources("common/api/reply.h")
        outcomes = re.search(r"enum class Outcome \{(.*?)\};", header,
                             re.DOTALL)[1]
        statuses = re.findall(r"^  k\w+ = (\d+),", outcomes, re.MULTILINE)
        in_help = re.search(r'Exit status:(.*?)";', sources("common/cli/client_options.cc"),
                            re.DOTALL)[1]
        self.assertGreater(len(statuses), 4)
        self.assertEqual(statuses, re.findall(r"\d+", in_help))


if __name__ == "__main__":
    unittest.main()
