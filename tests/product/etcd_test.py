#!/usr/bin/env python3
"""Tests examples/etcd.py, an etcd-compatible API on top of the store.

KeysTest calls its key/value logic directly. The other tests send HTTP requests to running
processes.
"""
import base64
import concurrent.futures
import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request

TREE = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TREE / "examples"), str(TREE / "tests/console")]
import console_process  # noqa: E402 (The path comes first.)
try:
    import etcd  # noqa: E402
except ModuleNotFoundError as missing:  # ./check installs it in CI only.
    sys.exit(print(f"SKIPPED: {missing}"))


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


class KeysTest(unittest.TestCase):
    def setUp(self):
        self.text, self.leases = None, {7: 10}

    def ask(self, name, request):
        keys = etcd.Keys(self.text, self.leases)
        request = json.loads(json.dumps(request), object_hook=etcd.Message)
        answer = etcd.as_etcd(getattr(keys, name)(request))
        self.text = keys.text()
        return answer

    def put(self, *keys, **fields):
        return [self.ask("put", {"key": text(key), "value": text(key), **fields})
                for key in keys][-1]

    def keys(self, **request):
        return [base64.b64decode(entry["key"]).decode()
                for entry in self.ask("range", ALL | request).get("kvs", [])]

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
        request = json.loads(json.dumps(create("password", "secret")),
                             object_hook=etcd.Message)
        self.assertIn("password", repr(request))
        self.assertIn("'value': 6", repr(request))
        self.assertNotIn("secret", repr(request))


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

    @classmethod
    def setUpClass(cls):
        ports = console_process.Ports()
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
        with open(f"{cls.folder}/{name}", "w") as log:
            process = subprocess.Popen(command, stdout=log, stderr=log)
        cls.addClassCleanup(process.wait)
        cls.addClassCleanup(process.terminate)
        return process

    @classmethod
    def wait_for(cls, condition):
        """Returns the condition's first true result."""
        end = time.monotonic() + console_process.DEADLINE_S
        while time.monotonic() < end:
            try:
                if result := condition():
                    return result
            except OSError:
                pass
            time.sleep(0.1)
        raise AssertionError("this takes too long")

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

    def test_a_watch_that_starts_at_the_latest_deletion_reports_it(self):
        service = self.services[0]
        self.ask(service, "kv/put", {"key": text("gone")})
        revision = self.ask(service, "kv/deleterange", {"key": text("gone")})["header"][
            "revision"]
        results = self.watch(service, key=text("gone"), start_revision=revision)
        self.assertTrue(next(results)["created"])
        self.assertEqual(
            [{"type": "DELETE", "kv": {"key": text("gone"), "mod_revision": revision}}],
            next(results)["events"])

    def test_a_watch_that_may_have_missed_a_removal_is_canceled(self):
        service = self.services[0]
        before = self.ask(service, "kv/put", {"key": text("gone")})["header"]["revision"]
        self.ask(service, "kv/deleterange", {"key": text("gone")})
        *_, last = self.watch(service, key=text("gone"), start_revision=before)
        self.assertTrue(last["canceled"])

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
                ("kv/txn", {"success": [{}]}, {}, 400, "unpack"),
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


class TlsTest(unittest.TestCase):
    """Mutual TLS as in docs/operating.md: a client without a certificate is refused."""

    def test_it_uses_the_certificates_of_the_cluster(self):
        class TlsService(Service):
            scheme = "https"

        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        certificate, key = folder + "/node.pem", folder + "/node.key"
        subprocess.run([
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
            "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=127.0.0.1", "-addext",
            "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate],
            check=True, capture_output=True)
        TlsService.options = [f"--tls-ca={certificate}", f"--tls-cert={certificate}",
                              f"--tls-key={key}"]
        TlsService.tls = ssl.create_default_context(cafile=certificate)
        without_certificate = ssl.create_default_context(cafile=certificate)
        TlsService.tls.load_cert_chain(certificate, key)
        self.addCleanup(TlsService.doClassCleanups)
        TlsService.setUpClass()
        TlsService.tls = without_certificate
        with self.assertRaises((OSError, http.client.HTTPException)):
            TlsService.ask(TlsService.services[0], "kv/range", ALL)


if __name__ == "__main__":
    unittest.main()
