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
    """Where a learner goes on who has stopped at the step of this name. Detours have moved behind
    chapters that used to follow them, and the learner must not miss those."""
    stopped = next((one for one in path if one.id == name), None)
    if not stopped or stopped.subject != table.NETWORKS or not _are_news_due(mine):
        return name
    is_ticked = progress.Progress(mine).is_ticked
    lessons = [one for one in path[:path.index(stopped)] if one.name.startswith("chapter-")]
    begun = {one.name for one in lessons if is_ticked(one.id)}
    return next((one.id for one in lessons if one.name not in begun), name)


def _are_news_due(mine: Mine) -> bool:
    """They are told once, and not to somebody who has no progress yet."""
    told = mine.build / _TOLD
    is_told = told.exists() and told.read_text(encoding="utf-8", errors="replace") == table.NEWS
    return not is_told and (mine.path / progress.FILE).exists()
