"""What ./practice does for a learner who has begun with an earlier release."""
from learn.path import table
from learn.practice import progress, renewing
from learn.practice.mine import Mine, write_atomically

_TOLD = "news.txt"  # in mine/.build: the last news that the learner has had


def welcome_back(mine: Mine) -> str:
    """Renews what the learner has opened but not touched. Returns the news, but only once, and not
    to somebody who has no progress yet."""
    renewing.renew(mine)
    told = mine.build / _TOLD
    if told.exists() and told.read_text(encoding="utf-8", errors="replace") == table.NEWS:
        return ""
    write_atomically(told, table.NEWS.encode())
    return table.NEWS if (mine.path / progress.FILE).exists() else ""
