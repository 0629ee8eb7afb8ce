#!/usr/bin/env python3
"""Tests examples/etcd.py, an etcd-compatible API on top of the store.

The first tests call its logic directly. Those of a `Service` send HTTP requests to running
processes.
"""
import asyncio
import base64
import concurrent.futures
import contextlib
import http.client
import json
import os
import pathlib
import random
import re
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import unittest
import unittest.mock
import urllib.error
import urllib.request

TREE = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TREE / "examples"), str(TREE)]
from learn.ports import Ports  # noqa: E402 (The path comes first.)
from tests.support.servers import Process, wait_for  # noqa: E402
try:
    import etcd  # noqa: E402
except ModuleNotFoundError as missing:  # ./check installs it in CI only.
    sys.exit(print(f"SKIPPED: {missing}"))

DEADLINE_S = 60


def text(word):
    """Encodes a key or value in base64, as etcd's JSON API has it."""
    return base64.b64encode(word.encode()).decode()


ALL = {"key": text("\0"), "range_end": text("\0")}  # the range of all keys


def create(key, value, **fields):
    """Returns a transaction that puts the key only if it does not exist."""
    return {"compare": [{"key": text(key), "target": "CREATE", "create_revision": 0}],
            "success": [{"request_put": {"key": text(key), "value": text(value),
                                         **fields}}]}


def replace(key, value, new):
    """Returns a transaction that puts `new` only if the key has `value`."""
    return {"compare": [{"key": text(key), "target": "VALUE", "value": text(value)}],
            "success": [{"request_put": {"key": text(key), "value": text(new)}}]}


def message(fields):
    return json.loads(json.dumps(fields), object_hook=etcd.Message)


def summary(events):
    """Returns the type, key and revision of each event."""
    return [(event.get("type", "PUT"), base64.b64decode(event["kv"]["key"]).decode(),
             int(event["kv"]["mod_revision"])) for event in events]


class StoredKeys:
    """A fixture: the text that the store would hold, and requests that change it."""

    def setUp(self):
        self.text, self.leases = None, {7: 10}

    def ask(self, name, request):
        keys = etcd.Keys(self.text, self.leases)
        answer = etcd.as_etcd(getattr(keys, name)(message(request)))
        self.text = keys.text()
        return answer

    def put(self, *keys, **fields):
        return [self.ask("put", {"key": text(key), "value": text(key), **fields})
                for key in keys][-1]

    def keys(self, **request):
        return [base64.b64decode(entry["key"]).decode()
                for entry in self.ask("range", ALL | request).get("kvs", [])]


class KeysTest(StoredKeys, unittest.TestCase):
    def test_nested_conditions_are_judged_before_the_first_write(self):
        self.put("old")
        self.ask("txn", {"success": [
            {"request_put": {"key": text("new")}}, {"request_delete_range": {"key": text("old")}},
            {"request_txn": {"success": [{"request_txn": create("new", "") | {
                "success": [{"request_put": {"key": text("new was absent")}}]}}]}},
            {"request_txn": replace("old", "old", "") | {
                "success": [{"request_put": {"key": text("old was there")}}]}}]})
        self.assertEqual(["new", "new was absent", "old was there"], self.keys())

    def test_an_empty_nested_transaction_succeeds(self):
        self.assertEqual([{"response_txn": {"succeeded": True}}],
                         self.ask("txn", {"success": [{"request_txn": {}}]})["responses"])

    def test_a_malformed_step_is_refused_also_in_the_branch_that_does_not_run(self):
        read = {"request_range": ALL}
        for steps in ([{}], [1], [ALL], [{"request_put": {}}], [read | {"request_txn": {}}],
                      [{"request_txn": {"compare": [{}]}}], [read] * 129):
            with self.subTest(steps[0]), self.assertRaises(etcd.Refusal):
                self.ask("txn", {"failure": steps})

    def test_a_put_has_no_range(self):
        self.put("b")
        self.assertEqual({}, self.put("a", range_end=text("z"), prev_kv=True))

    def test_a_failed_transaction_has_no_succeeded_field(self):
        self.assertIs(self.ask("txn", create("lock", "anna"))["succeeded"], True)
        self.assertNotIn("succeeded", self.ask("txn", create("lock", "bert")))

    def test_a_client_whose_lease_expired_does_not_get_the_lock_back(self):
        self.ask("txn", create("lock", "anna"))
        again = create("lock", "bert")
        answer = self.ask("txn", replace("lock", "bert", "bert") | {
            "failure": [{"request_txn": again}]})
        self.assertEqual({"responses": [{"response_txn": {}}]}, answer)

    def test_a_transaction_changes_no_key_twice(self):
        def put(key):
            return {"request_put": {"key": text(key)}}
        delete = {"request_delete_range": {"key": text("a"), "range_end": text("c")}}
        either = {"request_txn": {"success": [put("b")], "failure": [delete]}}
        for steps, is_valid in (
                ([put("a"), put("b")], True), ([put("a"), put("a")], False),
                ([put("c"), delete], True), ([put("b"), delete], False),
                ([either], True), ([either, put("a")], False), ([either, put("c")], True)):
            for branch in "success", "failure":  # also in the branch that does not run
                try:
                    self.ask("txn", {branch: steps})
                    self.assertTrue(is_valid, steps)
                except etcd.Refusal as refusal:
                    self.assertIn("duplicate key given", refusal.text)
                    self.assertFalse(is_valid, steps)

    def test_a_condition_compares_revisions_versions_and_values(self):
        self.put("b", "b")  # at revisions 2 and 3
        for key, target, result, wanted, is_true in (
                ("b", "VERSION", "EQUAL", {"version": "2"}, True),
                ("b", "MOD", "GREATER", {"modRevision": "3"}, False),
                ("b", "CREATE", "LESS", {"create_revision": 3}, True),
                ("b", "VALUE", "GREATER", {"value": text("a")}, True),
                ("b", "VALUE", "GREATER", {}, True),
                ("b", 3, 3, {"value": text("b")}, False),
                ("b", "VERSION", "GREATER", {"range_end": text("z")}, True),
                ("absent", "VERSION", "NOT_EQUAL", {}, False),
                ("absent", "VALUE", "NOT_EQUAL", {"value": text("a")}, False)):
            answer = self.ask("txn", {"compare": [
                {"key": text(key), "target": target, "result": result, **wanted}]})
            self.assertEqual(is_true, "succeeded" in answer, (key, target, result))

    def test_a_range_begins_at_its_key_and_ends_before_its_end(self):
        self.put("a", "a/", "a/b", "a0", "b")
        folder = {"key": text("a/"), "rangeEnd": text("a0")}
        self.assertEqual("2", self.ask("range", folder)["count"])
        self.assertEqual({"count": "2"},
                         self.ask("range", folder | {"count_only": True, "limit": 1}))
        self.assertEqual("2", self.ask("delete_range", folder)["deleted"])
        self.assertEqual(["a", "a0", "b"], self.keys())
        self.assertEqual(["b", "a0"], self.keys(sort_order="DESCEND", limit="2"))
        self.assertEqual([], self.keys(key=text("b"), range_end=text("a")))

    def test_a_range_has_the_order_that_etcd_gives_it(self):
        self.put("a", "b", "c", "a")
        for target, ascending, descending in (
                ("KEY", "abc", "cba"), ("VERSION", "bca", "abc"), ("CREATE", "abc", "cba"),
                ("MOD", "bca", "acb"), ("VALUE", "abc", "cba")):
            self.assertEqual([*ascending], self.keys(sort_target=target))
            self.assertEqual([*descending],
                             self.keys(sort_target=target, sort_order=2, limit=-1))

    def test_previous_values_are_returned_on_request(self):
        self.assertEqual({}, self.put("k", prev_kv=True))
        former = {"key": text("k"), "value": text("k"), "version": "1",
                  "create_revision": "2", "mod_revision": "2"}
        self.assertEqual({"prev_kv": former}, self.put("k", prev_kv=True))
        deleted = self.ask("delete_range", {"key": text("k"), "prev_kv": True})
        self.assertEqual("2", deleted["prev_kvs"][0]["version"])
        self.assertNotIn("kvs", self.ask("range", ALL | {"keys_only": True}))

    def test_keys_are_deleted_with_their_lease(self):
        self.put("lock", lease="7")
        self.put("stays")
        self.leases = {}
        self.assertEqual(["stays"], self.keys())
        with self.assertRaises(etcd.Refusal) as refused:
            self.put("lock", lease="7")
        self.assertIn("requested lease not found", refused.exception.text)

    def test_null_and_explicit_defaults_equal_omitted_fields(self):
        self.put("k", lease=None, prev_kv=False)
        self.assertEqual(["k"], self.keys(sort_target="KEY", revision=0, limit=None))
        self.assertIn("succeeded", self.ask("txn", {
            "compare": None, "success": [], "failure": None}))

    def test_unsupported_or_malformed_fields_are_refused(self):
        for request, reason in (
                ({"max_mod_revision": 3}, "max_mod_revision"),
                ({"sort_order": "UP"}, "sort_order"), ({"sort_order": -1}, "sort_order"),
                ({"limit": 1.5}, "limit"), ({"limit": True}, "limit"),
                ({"keys_only": "false"}, "keys_only"), ({"key": "no base64"}, "key"),
                ({"key": ""}, "key is not provided")):
            with self.assertRaises(etcd.Refusal) as refused:
                self.keys(**request)
            self.assertIn(reason, json.loads(refused.exception.text)["error"])
        with self.assertRaises(etcd.Refusal):
            self.ask("txn", {"compare": {"key": text("k")}})

    def test_when_there_is_no_room_keys_can_be_read_deleted_and_made_smaller(self):
        big = {"key": text("big"), "value": text("x" * 300_000)}
        self.ask("put", big)
        with self.assertRaises(etcd.Refusal) as refused:
            for number in range(9):
                self.ask("put", {"key": text(f"more{number}"), "value": text("x" * 99_999)})
        self.assertEqual(429, refused.exception.status)
        full = len(json.dumps({"expected": self.text, "value": self.text}))
        self.assertLess(full, 2**21)  # the store's limit for a request
        self.assertIn("more0", self.keys())
        self.ask("put", big | {"value": text("x" * 299_999)})
        self.assertEqual("1", self.ask("delete_range", {"key": text("more0")})["deleted"])
        self.put("more0")

    def test_a_value_is_not_shown_in_the_log(self):
        request = message(create("password", "secret"))
        self.assertIn("password", repr(request))
        self.assertIn("'value': 6", repr(request))
        self.assertNotIn("secret", repr(request))


class WatchTest(StoredKeys, unittest.IsolatedAsyncioTestCase):
    def stored(self):
        return etcd.Keys(self.text, self.leases)

    async def watch(self, **request):
        """Returns a watch that has been created, and its further results."""
        watch = etcd.Watch(message(ALL | request), self.stored(), unittest.mock.Mock())
        results = watch.results()
        self.assertTrue((await anext(results))["created"])
        return watch, results

    async def first_result(self, **request):
        _, results = await self.watch(**request)
        return await self.next_of(results)

    async def next_of(self, results):
        return etcd.as_etcd(await asyncio.wait_for(anext(results), DEADLINE_S))

    async def test_a_watch_that_sees_few_states_gets_every_event_or_is_canceled(self):
        rng, endings = random.Random(1), set()
        for _ in range(100):
            self.setUp()
            watch, results = await self.watch()
            expected = []
            for _ in range(rng.randint(1, 12)):
                key, revision = rng.choice("ab"), self.stored().next
                if key in self.keys() and rng.random() < 0.5:
                    self.ask("delete_range", {"key": text(key)})
                    expected.append(("DELETE", key, revision))
                else:
                    self.put(key, value=text("x" * rng.choice([0, 1, 100, 5000, 30_000])))
                    expected.append(("PUT", key, revision))

            watch.show(self.stored())

            result = await self.next_of(results)
            endings.add("canceled" in result)
            if "canceled" in result:
                oldest = int(result["compact_revision"])
                expected = [event for event in expected if event[2] >= oldest]
                result = await self.first_result(start_revision=oldest)
            self.assertEqual(expected, summary(result["events"]))
        self.assertEqual({True, False}, endings)

    async def test_changes_of_other_keys_neither_wake_nor_cancel_a_watch(self):
        watch, results = await self.watch(key=text("quiet"), range_end=None)
        for _ in range(20):
            self.put("busy", value=text("x" * 5000))
            watch.show(self.stored())
        self.assertFalse(watch.has_news.is_set())

        self.put("quiet")
        watch.show(self.stored())

        self.assertEqual([("PUT", "quiet", 22)], summary((await self.next_of(results))["events"]))

    async def test_the_end_of_a_lease_is_a_revision_of_its_own(self):
        self.put("lock", lease=7)
        self.leases = {}
        self.ask("txn", create("lock", "bert"))
        self.assertEqual([("PUT", "lock", 2), ("DELETE", "lock", 3), ("PUT", "lock", 4)],
                         summary((await self.first_result(start_revision=1))["events"]))

    async def test_keys_that_were_stored_without_a_history_tell_their_latest_revision(self):
        self.text = json.dumps({
            "revision": 5, "removed": 5, "gone": [{"key": text("old")}], "keys": {text("new"): {
                "create_revision": 5, "version": 1, "key": text("new"), "value": text("v"),
                "lease": 0, "mod_revision": 5}}})
        self.assertEqual([("DELETE", "old", 5), ("PUT", "new", 5)],
                         summary((await self.first_result(start_revision=5))["events"]))
        self.assertEqual("5", (await self.first_result(start_revision=4))["compact_revision"])
        self.assertEqual("6", (await self.first_result(start_revision=5, prev_kv=True))[
            "compact_revision"])

    async def test_a_watch_is_canceled_if_the_store_returns_to_an_earlier_revision(self):
        backup = self.stored()
        self.put("k")
        watch, results = await self.watch()
        watch.show(backup)
        self.assertIn("canceled", await self.next_of(results))

    async def test_a_watch_ends_when_its_client_has_left(self):
        watch, results = await self.watch()
        watch.connection.transport = None
        watch.show(self.stored())
        self.assertIn("canceled", await self.next_of(results))

    async def test_an_idle_watch_reports_its_progress_on_request(self):
        with unittest.mock.patch.object(etcd, "PROGRESS_S", 0):
            self.assertEqual({"header": {"revision": "1"}},
                             await self.first_result(progress_notify=True))

    async def test_one_read_serves_all_watches_and_does_not_wait_for_writes(self):
        service = etcd.Etcd(["node"], None)
        service.watches = {(await self.watch())[0] for _ in range(100)}
        self.put("k")
        service.read = unittest.mock.AsyncMock(return_value=self.stored())

        async with service.turn:
            await asyncio.wait_for(service.show_to_watches(), DEADLINE_S)

        service.read.assert_awaited_once()
        self.assertTrue(all(watch.has_news.is_set() for watch in service.watches))


class SessionTest(unittest.IsolatedAsyncioTestCase):
    """The store refuses the session of a write, and offers the stamp 77."""

    def refuse_first_attempt(self, is_retry):
        self.service, self.headers = etcd.Etcd(["node"], None), []
        answers = [{"error": "session_expired", "since": 77, "is_retry": is_retry}, {"ok": True}]

        async def ask(*_, headers, **__):
            self.headers.append(headers)
            return answers.pop(0)
        self.service.ask = ask

    async def test_a_write_that_was_not_applied_takes_the_stamp_with_a_new_id(self):
        self.refuse_first_attempt(is_retry=False)

        self.assertTrue(await self.service.write("keys", value="v"))

        first, second = self.headers
        self.assertNotEqual(first["Raft-Client-Id"], second["Raft-Client-Id"])
        self.assertEqual("77", second["Raft-Since"])

    async def test_a_write_that_may_have_been_applied_is_not_sent_again(self):
        self.refuse_first_attempt(is_retry=True)

        with self.assertRaises(etcd.Refusal):
            await self.service.write("keys", value="v")

        self.assertEqual(1, len(self.headers))


class Service(unittest.TestCase):
    """A fixture: a store of `nodes` nodes, and two processes of etcd.py ("services") on it.

    `keys` are written to the store before the services start.
    """

    nodes, options, scheme, tls, keys = 3, [], "http", None, {}
    store_options = []
    output = None  # the services' stdout, if it is no file

    @classmethod
    def setUpClass(cls):
        ports = Ports()
        cls.addClassCleanup(ports.release)
        cls.folder = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        addresses = [f"127.0.0.1:{ports.base + node}" for node in range(1, cls.nodes + 1)]
        cls.store = f"{cls.scheme}://{addresses[0]}/v1/"
        cls.services = [f"127.0.0.1:{ports.base + port}" for port in (8, 9)]
        cls.start("store", "stage8_membership/server", f"--nodes={cls.nodes}",
                  "--log-level=none", f"--base-port={ports.base}", *cls.options,
                  *cls.store_options)
        if cls.keys:
            cls.wait_for(lambda: cls.request(cls.store + "status")["leader"])
        for key, value in cls.keys.items():
            cls.request(f"{cls.store}kv/{key}", value)
        cls.processes = [cls.start(
            service, sys.executable, TREE / "examples/etcd.py", "--listen", service,
            *addresses, *cls.options) for service in cls.services]
        cls.wait_for(lambda: all(cls.ask(service, "lease/grant", {"TTL": 1}).get("ID")
                                 for service in cls.services))

    @classmethod
    def start(cls, name, *command):
        stdout = {"stdout": cls.output} if cls.output and name != "store" else {}
        process = cls.enterClassContext(Process(
            command, pathlib.Path(cls.folder, name), env={**os.environ, "TMPDIR": cls.folder},
            **stdout))
        cls.addClassCleanup(process.stop)
        return process

    @classmethod
    def wait_for(cls, condition):
        """Returns the condition's first true result. Its requests may fail until then."""
        def result():
            with contextlib.suppress(OSError):
                return condition()

        return wait_for("a response", result, DEADLINE_S)

    @classmethod
    def open(cls, service, path, request, **headers):
        data = request if hasattr(request, "__next__") else json.dumps(request).encode()
        return urllib.request.urlopen(urllib.request.Request(
            f"{cls.scheme}://{service}/v3/{path}", data, headers),
            timeout=30, context=cls.tls)

    @classmethod
    def ask(cls, service, path, request):
        with cls.open(service, path, request) as answer:
            return json.load(answer)

    @classmethod
    def request(cls, url, body=None):
        """Bypasses etcd.py: reads from the store, or, with a body, writes at its leader."""
        if body:
            leader = cls.request(cls.store + "status")["leader_client_address"]
            url = url.replace(cls.store, f"{cls.scheme}://{leader}/v1/")
        with urllib.request.urlopen(urllib.request.Request(
                url, body and json.dumps(body).encode(), {"Content-Type": "application/json"}),
                timeout=30) as answer:
            return json.load(answer)

    def watch(self, service, **request):
        """Starts a watch, and returns an iterator over its results."""
        watch = self.open(service, "watch", {"create_request": request})
        self.addCleanup(watch.close)
        return (json.loads(line)["result"] for line in watch)


class ServiceTest(Service):
    def test_one_of_many_concurrent_creates_succeeds(self):
        with concurrent.futures.ThreadPoolExecutor(16) as clients:
            answers = clients.map(lambda client: self.ask(
                self.services[client % 2], "kv/txn", create("race", str(client))),
                range(16))
            self.assertEqual(1, sum("succeeded" in answer for answer in answers))

    def test_a_watch_at_one_service_sees_a_lease_of_another_one_end(self):
        lease = self.ask(self.services[0], "lease/grant", {"TTL": 60})["ID"]
        results = self.watch(self.services[1], key=text("lock"), prev_kv=True)
        self.assertTrue(next(results)["created"])
        self.ask(self.services[0], "kv/txn", create("lock", "anna", lease=lease))
        alive = self.ask(self.services[1], "lease/timetolive", {"ID": lease, "keys": True})
        self.assertEqual(("60", [text("lock")]), (alive["grantedTTL"], alive["keys"]))
        self.assertEqual("60", self.ask(
            self.services[1], "lease/keepalive", {"ID": lease})["result"]["TTL"])
        self.ask(self.services[0], "kv/lease/revoke", {"ID": lease})
        events = []
        while len(events) < 2:
            events += next(results).get("events", [])
        self.assertEqual([None, "DELETE"], [event.get("type") for event in events])
        self.assertEqual(text("anna"), events[1]["prev_kv"]["value"])

    def test_a_watch_gets_every_event_since_its_start_revision(self):
        service, key = self.services[0], {"key": text("often")}
        first = int(self.ask(service, "kv/put", key)["header"]["revision"])
        self.ask(service, "kv/put", key)
        self.ask(service, "kv/deleterange", key)
        results = self.watch(self.services[1], **key, start_revision=first)
        self.assertTrue(next(results)["created"])
        self.assertEqual(
            [("PUT", "often", first), ("PUT", "often", first + 1), ("DELETE", "often", first + 2)],
            summary(next(results)["events"]))

    def test_a_watch_at_a_paused_service_sees_a_short_lived_key(self):
        results = self.watch(self.services[1], key=text("short"))
        self.assertTrue(next(results)["created"])
        self.processes[1].send_signal(signal.SIGSTOP)
        try:
            self.ask(self.services[0], "kv/put", {"key": text("short")})
            self.ask(self.services[0], "kv/deleterange", {"key": text("short")})
        finally:
            self.processes[1].send_signal(signal.SIGCONT)
        events = []
        while len(events) < 2:
            events += next(results)["events"]
        self.assertEqual([None, "DELETE"], [event.get("type") for event in events])

    def test_a_watch_from_before_the_history_is_canceled_as_compacted(self):
        service, large = self.services[0], {"key": text("large"), "value": text("x" * 40_000)}
        before = self.ask(service, "kv/put", large)["header"]["revision"]
        after = self.ask(service, "kv/deleterange", large)["header"]["revision"]
        *_, last = self.watch(service, key=text("large"), start_revision=before)
        self.assertEqual({"header": {}, "canceled": True, "compact_revision": after}, last)

    def test_only_a_transaction_has_steps(self):
        service, steps = self.services[0], create("smuggled", "v")
        self.ask(service, "lease/grant", steps | {"ID": 99, "TTL": 60})
        self.ask(service, "lease/revoke", steps | {"ID": 99})
        next(self.watch(service, **steps, key=text("k")))
        self.assertNotIn("kvs", self.ask(service, "kv/range", {"key": text("smuggled")}))

    def test_a_get_changes_nothing(self):
        with self.assertRaises(urllib.error.HTTPError) as refused:
            urllib.request.urlopen(f"http://{self.services[0]}/v3/lease/grant")
        self.assertEqual(405, refused.exception.code)

    def test_a_body_may_come_in_chunks(self):
        body = json.dumps(create("chunks", "anna")).encode()
        for succeeded in (True, None):
            with self.open(self.services[0], "kv/txn", iter([body[:9], body[9:]])) as answer:
                self.assertEqual(succeeded, json.load(answer).get("succeeded"))

    def test_the_health_endpoint_responds(self):
        with urllib.request.urlopen(f"http://{self.services[0]}/health") as answer:
            self.assertEqual({"health": "true"}, json.load(answer))

    def test_a_refusal_says_why(self):
        for path, request, headers, status, reason in (
                ("auth/enable", {}, {}, 404, "auth/enable is not supported"),
                ("auth/authenticate", {"name": "a", "password": "b"}, {}, 412,
                 "authentication is not enabled"),
                ("kv/range", ALL | {"revision": 1}, {}, 501, "revision"),
                ("kv/range", {}, {}, 400, "key"),
                ("kv/txn", [], {}, 400, "list"),
                ("kv/txn", {"success": [{}]}, {}, 400, "exactly one request"),
                ("lease/grant", {"ID": 2**63}, {}, 400, "ID"),
                ("watch", {}, {}, 400, "key"),
                ("watch", {"create_request": {"key": text("b"), "range_end": text("a")}}, {}, 400,
                 "range is empty"),
                ("kv/put", {"key": text("k"), "value": text("x" * 2**21)}, {}, 400,
                 "Too Large"),
                ("lease/grant", {"TTL": 100_000}, {}, 400, "ttl_s"),
                ("kv/range", ALL, {"Origin": "http://a.example"}, 403, "web page")):
            with self.assertRaises(urllib.error.HTTPError) as refused:
                self.open(self.services[0], path, request, **headers)
            self.assertEqual(status, refused.exception.code, (path, request))
            self.assertIn(reason, json.load(refused.exception)["error"])

    def test_other_users_of_the_store_are_not_disturbed(self):
        self.ask(self.services[0], "kv/put", {"key": text("ours")})
        theirs = {f"etcd/{name}": "theirs" for name in ("keys", "lease/1", "lease/x", "x")}
        for key, value in theirs.items():
            self.request(f"{self.store}kv/{key}", {"value": value})
        self.assertEqual("1", self.ask(self.services[0], "kv/range", {
            "key": text("ours")})["count"])
        self.ask(self.services[0], "kv/put", {"key": text("ours")})
        for key, value in theirs.items():
            self.assertEqual(value, self.request(f"{self.store}kv/{key}")["value"])


class FullStoreTest(Service):
    nodes, store_options = 1, ["--max-data-bytes=4096"]

    def test_a_write_beyond_the_limit_fails_and_smaller_ones_succeed(self):
        service = self.services[0]
        with self.assertRaises(urllib.error.HTTPError) as refused:
            self.ask(service, "kv/put", {"key": text("k"), "value": text("x" * 8000)})
        self.assertEqual(429, refused.exception.code)
        self.assertIn("space exceeded", json.load(refused.exception)["error"])
        self.ask(service, "kv/put", {"key": text("k"), "value": text("x")})
        self.assertEqual("1", self.ask(service, "kv/range", ALL)["count"])

    def test_the_history_takes_no_room_that_a_write_needs(self):
        service, request = self.services[0], {"key": text("k"), "value": text("x" * 1500)}
        for path in "put", "put", "put", "deleterange":
            self.ask(service, f"kv/{path}", request)
        self.assertNotIn("kvs", self.ask(service, "kv/range", ALL))


class FailingOutputTest(Service):
    nodes, output = 1, subprocess.PIPE

    def put_long_keys(self, service):
        """Their log lines are more than a pipe holds."""
        for number in range(3):
            self.assertIn("succeeded", self.ask(
                service, "kv/txn", create(f"{service}{number}" + "k" * 20_000, "v")))

    def test_a_write_succeeds_after_the_reader_of_stdout_has_ended(self):
        self.processes[0].stdout.close()
        self.put_long_keys(self.services[0])

    def test_writes_and_the_exit_do_not_wait_for_the_reader_of_stdout(self):
        self.addCleanup(self.processes[1].stdout.close)
        self.put_long_keys(self.services[1])
        self.processes[1].terminate()
        self.assertEqual(0, self.processes[1].wait(timeout=DEADLINE_S))


class FirstVersionTest(Service):
    """The store has keys that the first version of etcd.py wrote, under the prefix etcd/."""

    nodes = 1
    keys = {"etcd/lease/7": {"value": "60", "ttl_s": 60}, "etcd/keys": {"value": json.dumps({
        "revision": 5, "removed": 4, "keys": {text("lock"): {
            "create_revision": 5, "version": 1, "key": text("lock"), "value": text("anna"),
            "lease": 7, "mod_revision": 5}}})}}

    def test_old_keys_stay_where_the_first_version_finds_them(self):
        found = self.ask(self.services[0], "kv/range", {"key": text("lock")})["kvs"][0]
        self.assertEqual((text("anna"), "7"), (found["value"], found["lease"]))
        self.assertIn("succeeded", self.ask(
            self.services[1], "kv/txn", create("lock", "bert") | {
                "compare": [], "success": [{"request_put": {
                    "key": text("lock"), "value": text("bert"), "lease": 7}}]}))
        self.ask(self.services[0], "lease/revoke", {"ID": 7})
        state = json.loads(self.request(f"{self.store}kv/etcd/keys")["value"])
        self.assertEqual((7, 7, {}), (state["revision"], state["removed"], state["keys"]))


class LeaderDiesTest(Service):
    def test_no_change_is_lost_or_doubled_when_the_leader_dies(self):
        self.ask(self.services[0], "kv/put", {"key": text("names"), "value": text("")})

        def add(name):
            """Appends the name to a list that other clients change concurrently."""
            service, is_unknown = self.services[int(name) % 2], False
            while True:
                try:
                    found = self.ask(service, "kv/range", {"key": text("names")})["kvs"][0]
                    names = base64.b64decode(found.get("value", "")).decode()
                    if name in names.split():
                        return is_unknown  # If not, a success was reported as a failure.
                    if "succeeded" in self.ask(
                            service, "kv/txn", replace("names", names, f"{names} {name}")):
                        return True
                # The write may or may not have been applied.
                except urllib.error.HTTPError as error:
                    self.assertEqual(503, error.code)
                    is_unknown = True
        names = [str(name) for name in range(32)]
        with concurrent.futures.ThreadPoolExecutor(4) as clients:
            first = clients.map(add, names[:16])
            leader = self.wait_for(lambda: self.request(self.store + "status")["leader"])
            pid = re.search(rf"^{leader} .* (\d+) ", pathlib.Path(
                self.folder, "store").read_text(), re.M)[1]
            os.kill(int(pid), signal.SIGKILL)
            self.assertTrue(all([*first, *clients.map(add, names[16:])]))
        found = self.ask(self.services[0], "kv/range", {"key": text("names")})["kvs"][0]
        self.assertEqual(sorted(names), sorted(
            base64.b64decode(found["value"]).decode().split()))


class EndTest(Service):
    nodes = 1

    def test_sigterm_ends_the_service_while_a_watch_is_open(self):
        next(self.watch(self.services[0], key=text("k")))
        self.processes[0].send_signal(signal.SIGTERM)
        self.assertEqual(0, self.processes[0].wait(timeout=30))


class TlsTest(Service):
    """Mutual TLS as in docs/operating.md. Each certificate also names the nodes' host."""

    nodes, scheme, store_options = 1, "https", ["--tls-viewer-names=viewer"]

    @classmethod
    def setUpClass(cls):
        cls.files = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, cls.files)
        cls.certify("ca", "-addext", "keyUsage=critical,keyCertSign")
        for name in "node", "viewer":
            cls.certify(name, "-CA", "ca.pem", "-CAkey", "ca.key",
                        "-addext", "subjectAltName=IP:127.0.0.1")
        cls.options = [f"--tls-ca={cls.files}/ca.pem", f"--tls-cert={cls.files}/node.pem",
                       f"--tls-key={cls.files}/node.key"]
        cls.present("node")
        super().setUpClass()

    @classmethod
    def certify(cls, name, *options):
        subprocess.run([
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
            "-nodes", "-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.pem",
            *options], cwd=cls.files, check=True, capture_output=True)

    @classmethod
    def present(cls, name):
        cls.tls = ssl.create_default_context(cafile=f"{cls.files}/ca.pem")
        if name:
            cls.tls.load_cert_chain(f"{cls.files}/{name}.pem", f"{cls.files}/{name}.key")

    def test_a_client_with_the_services_certificate_is_served(self):
        self.present("node")
        self.assertIn("succeeded", self.ask(self.services[0], "kv/txn", create("k", "v")))

    def test_a_client_without_a_certificate_is_refused(self):
        self.present(None)
        with self.assertRaises((OSError, http.client.HTTPException)):
            self.ask(self.services[0], "kv/range", ALL)

    def test_another_certificate_of_the_authority_gets_nothing(self):
        self.present("viewer")
        for path, request in (("kv/put", {"key": text("k")}), ("kv/range", ALL),
                              ("watch", {"create_request": ALL}), ("lease/grant", {"TTL": 9})):
            with self.assertRaises(urllib.error.HTTPError) as refused:
                self.open(self.services[0], path, request)
            self.assertEqual(403, refused.exception.code)

    def first_line_in_a_network_of_its_own(self, *options):
        launcher = ["unshare", "--map-root-user", "--net"]
        if subprocess.run([*launcher, "true"], check=False).returncode:
            self.skipTest("there are no network namespaces")
        with subprocess.Popen(
                [*launcher, sys.executable, TREE / "examples/etcd.py", "127.0.0.1:1", *options],
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
            line = process.stdout.readline()
            process.kill()
        return line

    def test_it_listens_beyond_loopback_only_with_mutual_tls_or_insecure(self):
        for options, expected in (
                (["--listen=0.0.0.0:0"], "will not listen"), (["--listen=:0"], "will not listen"),
                (["--listen=[::]:0"], "will not listen"),
                (["--listen=0.0.0.0:0", self.options[0]], "will not listen"),
                (["--listen=0.0.0.0:0", "--insecure"], "speaks"),
                (["--listen=0.0.0.0:0", *self.options], "speaks")):
            self.assertIn(expected, self.first_line_in_a_network_of_its_own(*options))


if __name__ == "__main__":
    unittest.main()
