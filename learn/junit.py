"""A file of verdicts in JUnit's XML, for a teacher."""
import errno
import os
import pathlib
import sys
import time
import xml.etree.ElementTree as xml


class Verdicts:
    """The file has all verdicts so far at any moment, whatever ends the examiner. A stream, as
    /dev/stdout, gets them by write() in the end."""

    def __init__(self, file: pathlib.Path, name: str) -> None:
        self.file = file
        self.is_stream = self.file.exists() and not self.file.is_file()
        self.suite = xml.Element("testsuite", name=name, tests="0", failures="0")
        self.began = time.monotonic()
        if not self.is_stream:
            self.file = self.file.resolve()  # A link stays one.
            self.file.parent.mkdir(parents=True, exist_ok=True)
            self.write()

    def add(self, group: str, claim: str, report: str, message: str = "",
            skipped: str = "") -> None:
        """`report` and `message` say why the program is wrong, `skipped` why it was not judged."""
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
        text = xml.tostring(self.suite, "utf-8", xml_declaration=True)
        part = self.file.with_name(f"{self.file.name}.part")
        try:
            if not self.is_stream:
                part.write_bytes(text)
                return os.replace(part, self.file)
        except OSError as error:
            if error.errno in (errno.ENOSPC, errno.EDQUOT):
                raise
        self.file.write_bytes(text)  # Only the file may be ours, as in a container.
