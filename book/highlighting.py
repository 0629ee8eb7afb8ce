"""Makes Sphinx's highlighted code smaller."""
from collections.abc import Iterable
from typing import Any, TextIO

from pygments.formatters import HtmlFormatter  # type: ignore[import]
from pygments.token import Generic, Name, Operator, Punctuation, Text  # type: ignore[import]

# book.css colors none of these, and their <span>s would make the site a third larger.
_PLAIN = (Name, Operator, Punctuation, Text.Whitespace)


def _is_plain(kind: Any, text: str) -> bool:
    # Pygments takes a command's continuation line for output.
    return kind in _PLAIN or kind is Generic.Output and text.startswith("> ")


class _Formatter(HtmlFormatter):
    def format(self, tokens: Iterable[tuple[Any, str]], out: TextIO) -> None:
        super().format(((Text if _is_plain(kind, text) else kind, text) for kind, text in tokens),
                       out)


def use_fewer_spans(app: Any) -> None:
    app.builder.highlighter.formatter = _Formatter
