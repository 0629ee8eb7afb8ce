#!/usr/bin/env python3
"""Tests that functions.py finds C++ functions however they are written, on random sources.

A "head" is a function's signature."""
import random
import unittest

from learn.practice import functions

SEEDS = 300  # the number of random sources in each test

# Code that could confuse a parser: STATEMENTS for bodies, and OTHERS for between functions.
STATEMENTS = [
    "x = 1;", "if (a) { b(); }", "// } not the end", "/* } { */", 'f("}");',
    'g(R"(}")");', 'g(R"mark({{ )" )mark");', "c = '}';", "c = '\\'';",
    "auto f = [&](int i) { return i; };", "S s{.a = {1, 2}};", 'h("\\"}");',
    "n = 1'000'000;", "while (true) {\n    }", "const char* s = \"\\\\\";"]
OTHERS = [
    "", "// a comment, with { in it\n", "/* void f() { */\n",
    "struct S {\n  int f() { return 1; }\n};\n",
    "constexpr int kA = 1;\n", "const std::vector<int> kB = {1, 2};\n",
    "enum class E { kA, kB };\n", "using T = int;\n", "int declared(int a);\n",
    "#define M(x) { x\n", "const auto f = [](int) { return 2; };\n",
    "#include <a{b>\n", "int a[] = {1};\n", "std::string s{\"}\"};\n"]
HEADS = [
    "void f{}()", "std::optional<Index> RaftNode::f{}(std::string command)",
    "bool Log::f{}(Index index, Term term) const",
    "Result<std::uint64_t> f{}(Directory& directory, const Owner& owner)",
    "void A::f{}(NodeId, const ReadIndexResult& result)",
    "std::map<int, std::string> f{}(const std::map<int, int>& a, int b)"]


class RandomSource:
    """A random source file. `heads` and `bodies` list the functions that it contains."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.heads = []
        self.bodies = []
        parts = ["// The file.\nnamespace raft {\n"]
        for number in range(self.random.randrange(6)):
            parts.append(self.random.choice(OTHERS))
            head = self.random.choice(HEADS).replace("{}", str(number), 1)
            body = "".join(f"\n  {self.random.choice(STATEMENTS)}"
                           for _ in range(self.random.randrange(5))) + "\n"
            self.heads.append(head)
            self.bodies.append(body)
            parts.append(self.with_random_layout(head) + self.random.choice(
                [" {", "\n{", "{", " // why {\n{"]) + body + "}\n")
        self.text = "".join(parts) + self.random.choice(OTHERS) + "}\n"
        if self.random.random() < 0.3:
            self.text = self.text.replace("\n", "\r\n")
            self.bodies = [body.replace("\n", "\r\n") for body in self.bodies]

    def with_random_layout(self, head):
        """Returns the signature with random spaces and line breaks."""
        return "".join(self.random.choice([sign, sign + "\n    ", sign + " "])
                       if sign in "(,)" else sign for sign in head)


class FunctionsTest(unittest.TestCase):
    def test_each_function_is_found_whatever_stands_around_it(self):
        for seed in range(SEEDS):
            with self.subTest(seed=seed):
                source = RandomSource(seed)
                found = functions.find(source.text)
                self.assertEqual([functions.key_of(head) for head in source.heads],
                                 [one.key for one in found])
                self.assertEqual(source.bodies,
                                 [source.text[one.body_start:one.body_end]
                                  for one in found])

    def test_any_text_is_read_to_its_end(self):
        fragments = ["{", "}", "(", ")", "[", "]", '"', "'", "//", "/*", "*/", "\n",
                 "#", 'R"(', ')"', "\\", "namespace ", "void f", ";", ":", "=",
                 "\udc80", "\u00e4", "\0", "operator", " ", "1'", ","]
        for seed in range(SEEDS):
            with self.subTest(seed=seed):
                rng = random.Random(seed)
                text = "".join(rng.choices(fragments, k=rng.randrange(200)))
                end = 0
                for one in functions.find(text):
                    self.assertLessEqual(end, one.start)
                    self.assertLess(one.start, one.body_start)
                    self.assertEqual("{}", text[one.body_start - 1]
                                     + text[one.body_end])
                    end = one.end

    def test_a_function_that_is_cut_off_hides_none_before_it(self):
        for seed in range(SEEDS):
            with self.subTest(seed=seed):
                source = RandomSource(seed)
                whole = functions.find(source.text)
                cut = random.Random(seed).randrange(len(source.text))
                found = functions.find(source.text[:cut])
                self.assertEqual([one for one in whole if one.end <= cut],
                                 [*found[:sum(one.end <= cut for one in whole)]])

    def test_parameters_may_have_other_names(self):
        course = "void RaftNode::handle(NodeId from, const RequestVote& args)"
        for same in ["void RaftNode::handle(NodeId, const RequestVote &request)",
                     "void  RaftNode::handle( NodeId a,\n const RequestVote& )"]:
            self.assertEqual(functions.key_of(course), functions.key_of(same))
        for other in ["void RaftNode::handle(NodeId from, RequestVote args)",
                      "void RaftNode::handle(Term from, const RequestVote& args)",
                      course + " const"]:
            self.assertNotEqual(functions.key_of(course), functions.key_of(other))

    def test_a_const_that_the_caller_does_not_see_makes_no_other_function(self):
        course = "bool f(Index index, const T* p, const std::map<K, V>& all)"
        for same in ["bool f(const Index index, const T* const p, const std::map<K, V>&)",
                     "auto f(Index, const T*, const std::map<K, V>& all) -> bool",
                     "bool f(Index const, T const* q, std::map<K, V> const& a = {})"]:
            self.assertEqual(functions.key_of(course), functions.key_of(same))
        for other in ["bool f(Index index, T* const p, const std::map<K, V>& all)",
                      "bool f(Index index, const T* p, std::map<K, V>& all)",
                      "bool f(Index index, const T* p, const std::map<K, const V>& all)"]:
            self.assertNotEqual(functions.key_of(course), functions.key_of(other))

    def test_a_function_try_block_is_one_function(self):
        found = functions.find("int f() try { return 1; } catch (int) { return 2; } "
                               "catch (...) {}\nint g() {}")
        self.assertEqual(["int f()", "int g()"], [one.signature for one in found])

    def test_an_unnamed_namespace_hides_its_functions(self):
        found = functions.find("namespace raft {\nnamespace {\nint f() { return 1; }"
                               "\n}\nint g() { return 2; }\n}\n")
        self.assertEqual([("int f()", True), ("int g()", False)],
                         [(one.signature, one.is_hidden) for one in found])


if __name__ == "__main__":
    unittest.main()
