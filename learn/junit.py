"""Writes test results as JUnit XML, which teachers' grading tools read."""
import errno
import os
import pathlib
import sys
import time
import xml.etree.ElementTree as xml


class Verdicts:
    """A JUnit file that is rewritten after each verdict, so it survives if the caller is killed.

    A stream, such as /dev/stdout, can't be rewritten. The caller must call write() at the end."""

    def __init__(self, file: pathlib.Path, name: str) -> None:
        self.file = file
        self.is_stream = self.file.exists() and not self.file.is_file()
        self.suite = xml.Element("testsuite", name=name, tests="0", failures="0")
        self.began = time.monotonic()  # when the current test case began
        if not self.is_stream:
            # write() must replace a symlink's target, not the link.
            self.file = self.file.resolve()
            self.file.parent.mkdir(parents=True, exist_ok=True)
            self.write()

    def add(self, group: str, claim: str, report: str, message: str = "",
            skipped: str = "") -> None:
        """Adds a test case named `claim`. It has failed if `report` or `message` is not empty, and
        was skipped if `skipped` gives a reason. `report` is the failure's full text, and `message`
        its summary."""
        now = time.monotonic()
        case = xml.SubElement(self.suite, "testcase", classname=group, name=claim,
                              time=f"{now - self.began:.1f}")
        self.began = now
        if report or message:
            xml.SubElement(case, "failure", {"message": message} if message else {}).text = report
        if skipped:
            xml.SubElement(case, "skipped", message=skipped)
            self.suite.set("skipped", str(len(self.suite.findall("*/skipped"))))
        self.suite.set("tests", str(len(self.suite)))
        self.suite.set("failures", str(len(self.suite.findall("*/failure"))))
        try:
            if not self.is_stream:
                self.write()
        except OSError as error:
            print(f"{self.file} lacks this verdict: {error.strerror}", file=sys.stderr)

    def write(self) -> None:
        """Replaces the file atomically if possible, and else overwrites it."""
        text = xml.tostring(self.suite, "utf-8", xml_declaration=True)
        part = self.file.with_name(f"{self.file.name}.part")
        try:
            if not self.is_stream:
                part.write_bytes(text)
                return os.replace(part, self.file)
        except OSError as error:
            if error.errno in (errno.ENOSPC, errno.EDQUOT):
                raise
        # This is a stream, or only the file itself is writable, as with a container's bind mount.
        self.file.write_bytes(text)
