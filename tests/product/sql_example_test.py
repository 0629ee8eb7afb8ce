"""examples/sql.py is deterministic, and its snapshot has all of its state."""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(__file__).parents[2] / "examples/sql.py"


def responses(*requests):
    """Sends the requests to a new process of sql.py, and returns the result of each.

    A request is (kind, text), as in docs/own_machine.md. A plain string is a command to apply.
    """
    pairs = [("apply", request) if isinstance(request, str) else request for request in requests]
    lines = [json.dumps({"id": 1, "kind": kind, "text": text, "file": text}) for kind, text in pairs]
    done = subprocess.run([sys.executable, PROGRAM], input="\n".join(lines), capture_output=True, text=True, check=True)
    return [json.loads(line).get("result") for line in done.stdout.splitlines()[1:]]


def are_errors(results):
    return [result.startswith("error: ") for result in results]


class SqlExampleTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.file = directory.name + "/dump"

    def test_a_snapshot_has_settings_row_ids_and_blobs(self):
        responses("pragma foreign_keys = on", "pragma user_version = 7", "create virtual table words using fts5(a)",
                  "create table t(a)", "insert into t\nvalues ('a'), (x'00ff')", "delete from t where a = 'a'",
                  ("snapshot", self.file))
        self.assertEqual(["", "[[1]]", "[[7]]", '[[2, "00ff"]]', "[]"], responses(
            ("restore", self.file), "pragma foreign_keys", "pragma user_version", "select rowid, a from t",
            "select * from words"))

    def test_a_command_is_one_transaction(self):
        _, done, failed, *controls, rows = responses(
            "create table t(a unique)", "insert into t values ('a;b'); /* two */ select * from t; -- the end",
            "insert into t values (2); insert into t values ('a;b')", "begin", "/* */ BEGIN", "savepoint s",
            "delete from t; commit", "rollback", "select * from t")
        self.assertEqual(['[["a;b"]]'] * 2, [done, rows])
        self.assertEqual([True] * 6, are_errors([failed, *controls]))

    def test_ordinary_sql_works(self):
        self.assertEqual(["[]", "[]", '[[2, "X"]]', "[]", '[["<a> b"]]'], responses(
            "create table t(a primary key, b) without rowid; create table u(b); create index i on u(b); create "
            "trigger g after insert on t begin insert into u values (upper(new.b)); end; insert into t values (1, 'x')",
            "alter table u rename to v; alter table v add column c; alter table t rename b to d; drop table t",
            "select count(*) + value, b from v, json_each('[1]')",
            "create virtual table w using fts5(a); insert into w values ('a b'); "
            "alter table v add column e check (e > 0)",
            ("query", "select highlight(w, 0, '<', '>') from w where w match 'a'")))

    def test_a_restored_process_responds_as_the_first_one(self):
        later = ["create table u(a)", "select * from sqlite_master", "pragma schema_version", "explain select 1"]
        first = responses("create table t(a)", ("snapshot", self.file), *later)
        self.assertEqual(first[2:], responses(("restore", self.file), *later)[1:])

    def test_a_query_changes_nothing(self):
        queries = ["delete from t", "begin", "pragma foreign_keys = on", "pragma query_only = off", 'load "drop table t"']
        _, *refused, rows = responses("create table t as select 1",
                                      *(("query", query) for query in queries), "select * from t")
        self.assertEqual([True] * len(queries), are_errors(refused))
        self.assertEqual("[[1]]", rows)

    def test_what_would_differ_between_nodes_is_refused(self):
        commands = ["insert into t default values", "select random()", "select date('NOW')", "select strftime('%s')",
                    "select if(1, 2, 3)",  # only later versions of SQLite have it
                    "select last_insert_rowid()", "create table temp.u(a)", "create temp view v as select 1",
                    "attach ':memory:' as other", "pragma case_sensitive_like = on", "explain select * from t",
                    "-- \n EXPLAIN QUERY PLAN select 1", "select fts3_tokenizer('simple')", "select sqlite_version()",
                    "select date(cast('now' as blob))", "select * from sqlite_stmt", "select * from dbstat", "analyze",
                    "create virtual table s using dbstat", "select * from pragma_schema_version",
                    "insert into t(rowid, a) values (9223372036854775807, 1)",
                    "create table u(a unique); replace into u(rowid, a) values (9223372036854775807, 1), (null, 1)",
                    "create virtual table w using fts5(a); select w from w",
                    "create virtual table w using fts5(a); insert into w(rowid) values (9223372036854775807)"]
        _, *refused, date = responses("create table t(a default current_timestamp)", *commands,
                                      "select date('2020-02-28', '+1 day')")
        self.assertEqual([True] * len(commands), are_errors(refused))
        self.assertEqual('[["2020-02-29"]]', date)

    def test_a_dump_of_the_earlier_line_protocol_is_loaded(self):
        dump = "load " + json.dumps("BEGIN TRANSACTION;\nCREATE TABLE t(a);\nINSERT INTO t VALUES(1);\nCOMMIT;")
        self.assertEqual(["loaded", "[[1]]"], responses(dump, "select * from t"))


if __name__ == "__main__":
    unittest.main()
