#!/usr/bin/env python3
"""A chaos test of the job queue in examples/queue: queue_test.py [SECONDS [DIRECTORY]]

It kills nodes and drops packets while clients add jobs and work on them. If DIRECTORY is on a
disk of less than 1 GiB, it also fills that disk now and then. Each job that was added must be
done exactly once.
"""
import contextlib
import os
import pathlib
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

import amalgamate

# Edits of the example's source: it takes snapshots often, and loses a tenth of its packets.
CHANGES = {"kEntriesMax = 1000": "kEntriesMax = 20",
           "kKeptBytes = 1024 * 1024": "kKeptBytes = 0",
           "kResultBytesMax = 60000": "kResultBytesMax = 1500",
           " sendto(": " if (std::random_device()() % 10 > 0) sendto("}


def build(directory):
    amalgamate.amalgamate(directory)
    source = (amalgamate.ROOT / "examples/queue/queue.cc").read_text(encoding="utf-8")
    for old, new in CHANGES.items():
        assert old in source, old
        source = source.replace(old, new)
    (directory / "queue.cc").write_text(source)
    subprocess.run("g++ -std=c++20 *.cc -o queue", shell=True, cwd=directory, check=True)
    return directory / "queue"


def check_that_a_list_is_whole_or_fails(queue):
    """REQUIRES: the nodes run, and the queue has no open job."""
    def run_client(*words):
        while True:
            done = subprocess.run([queue, *words], capture_output=True, text=True)
            if not done.stderr.startswith("no response"):
                return done.returncode, done.stdout.strip(), done.stderr.strip()

    first, second = "a" * 1000, "b" * 1000
    run_client("add", first)
    assert run_client("list") == (0, f"add {first}", "")
    run_client("add", second)
    assert run_client("list") == (1, "", "too many jobs to list")


def test(seconds, queue, directory):
    sockets = [socket.socket(type=socket.SOCK_DGRAM) for _ in range(3)]
    for udp_socket in sockets:
        udp_socket.bind(("127.0.0.1", 0))
    ports = [udp_socket.getsockname()[1] for udp_socket in sockets]
    os.environ["QUEUE_PORTS"] = " ".join(map(str, ports))
    for udp_socket in sockets:
        udp_socket.close()
    # Wrong usage has the exit status 2.
    for words in ["take"], ["take", ""], ["add", "a b"], ["done", "anna"], ["ad", "x"]:
        assert subprocess.run([queue, *words], stderr=subprocess.DEVNULL).returncode == 2, words
    end = time.monotonic() + seconds
    added, worked, nodes, kills, disk_faults = [], [], {}, 0, 0

    def run_client(*words):
        """Runs the queue's client. Returns its output, which is "" after a timeout."""
        return subprocess.run([queue, *words], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                              text=True).stdout.strip()

    def add():
        while time.monotonic() < end:
            job = f"job-{time.time_ns()}"
            if run_client("add", job):
                added.append(job)

    def work(worker):
        while True:
            are_all_added = not producer.is_alive()
            job = run_client("take", worker)
            if job == "no job" and are_all_added:
                return
            if job not in ("", "no job"):
                worked.append(job)
                while not run_client("done", worker, job):
                    pass

    producer = threading.Thread(target=add)
    workers = [threading.Thread(target=work, args=[name]) for name in ("anna", "ben")]
    for thread in [producer, *workers]:
        thread.start()
    ballast = directory / "ballast"  # the file that fills the disk
    while any(worker.is_alive() for worker in workers):
        ballast.unlink(missing_ok=True)
        for id in "123":
            if id not in nodes or nodes[id].poll() is not None:
                if id in nodes and nodes[id].returncode == 1:
                    disk_faults += 1
                nodes[id] = subprocess.Popen([queue, id], cwd=directory)
        time.sleep(random.random())
        if time.monotonic() > end:
            continue
        if shutil.disk_usage(directory).total < 2**30 and random.random() < 0.2:
            with contextlib.suppress(OSError), open(ballast, "wb", buffering=0) as file:
                while file.write(bytes(2**16)):
                    pass
            time.sleep(random.random())
        for id in random.sample("123", random.choice([1, 1, 1, 2])):
            nodes[id].kill()
            if nodes[id].wait() == -signal.SIGKILL:
                kills += 1
        time.sleep(random.random())
    try:
        check_that_a_list_is_whole_or_fails(queue)
    finally:
        for node in nodes.values():
            node.kill()
            node.wait()
    lost, twice = len(set(added) - set(worked)), len(worked) - len(set(worked))
    print(f"{kills} kills, {disk_faults} faults of the disk; "
          f"{len(added)} jobs added, {lost} lost, {twice} done twice")
    assert added and lost == twice == 0


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as programs, tempfile.TemporaryDirectory() as here:
        test(float(sys.argv[1]) if len(sys.argv) > 1 else 3, build(pathlib.Path(programs)),
             pathlib.Path(sys.argv[2] if len(sys.argv) > 2 else here))
