"""What ./practice does for a learner who has begun with an earlier release."""
from learn.path import table
from learn.path.steps import Step
from learn.practice import progress, renewing
from learn.practice.mine import Mine, write_atomically

_TOLD = "news.txt"  # in mine/.build: the last news that the learner has had


def welcome_back(mine: Mine) -> str:
    """Renews what the learner has opened but not touched. Returns the news, if they are due."""
    renewing.renew(mine)
    news = table.NEWS if _are_news_due(mine) else ""
    write_atomically(mine.build / _TOLD, table.NEWS.encode())
    return news


def place_for(mine: Mine, path: list[Step], name: str) -> str:
    """Where a learner goes on who has stopped at the step of this name. That step may have moved
    behind a chapter that used to follow it, and the learner must not miss that chapter."""
    names = [one.id for one in path]
    if name not in names or not _are_news_due(mine):
        return name
    is_ticked = progress.Progress(mine).is_ticked
    lessons = [one for one in path[:names.index(name)] if one.name.startswith("chapter-")]
    last_begun = max((one.name for one in lessons if is_ticked(one.id)), default="")
    return next((one.id for one in lessons if one.name > last_begun), name)


def _are_news_due(mine: Mine) -> bool:
    """They are told once, and not to somebody who has no progress yet."""
    told = mine.build / _TOLD
    is_told = told.exists() and told.read_text(encoding="utf-8", errors="replace") == table.NEWS
    return not is_told and (mine.path / progress.FILE).exists()
