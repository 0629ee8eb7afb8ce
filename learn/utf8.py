"""Decodes what a learner has saved, or what a learner's program has printed. It must be UTF-8."""


class NotUtf8(ValueError):
    """`line` is the first line that is not UTF-8, counted from 1."""

    def __init__(self, line: int) -> None:
        super().__init__(f"line {line} is not UTF-8")


def decode(data: bytes) -> str:
    """Returns the text, without a byte order mark. Raises NotUtf8, also for a NUL, which is the
    only sign of UTF-16 without a mark."""
    try:
        text = data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        raise NotUtf8(error.object.count(b"\n", 0, error.start) + 1) from None
    if "\0" in text:
        raise NotUtf8(text.count("\n", 0, text.index("\0")) + 1)
    return text
