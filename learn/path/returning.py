"""Helps a learner to continue after an update of the course."""
from learn.path import table
from learn.practice import progress, renewing
from learn.practice.mine import Mine, write_atomically

_NEWS_FILE = "news.txt"  # in mine/.build: the last table.NEWS that the learner was shown


def welcome_back(mine: Mine) -> str:
    """Updates the exercises that the learner has opened but not changed. Returns the news about the
    path if they are due, else "", and records them as shown."""
    renewing.renew(mine)
    news = table.NEWS if _are_news_due(mine) else ""
    write_atomically(mine.build / _NEWS_FILE, table.NEWS.encode())
    return news


def _are_news_due(mine: Mine) -> bool:
    """Whether the learner has some progress, and has not been shown the current news yet."""
    file = mine.build / _NEWS_FILE
    was_shown = file.exists() and file.read_text(encoding="utf-8", errors="replace") == table.NEWS
    return not was_shown and (mine.path / progress.FILE).exists()
