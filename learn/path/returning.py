"""Helps a learner who began with an earlier release to continue after an update of the course."""
from learn.path import table
from learn.path.steps import Step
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


def place_for(mine: Mine, path: list[Step], name: str) -> str:
    """Returns the step at which a learner continues who stopped at the step `name`.

    The update may have moved a detour on networking behind a chapter that used to follow it. Then
    the learner continues at that chapter, in order not to miss it.
    """
    names = [one.id for one in path]
    is_in_detour = name in names and path[names.index(name)].subject == table.NETWORKS
    knows_order = (mine.build / _NEWS_FILE).exists()  # No detour has moved since the first news.
    if not is_in_detour or knows_order or not _are_news_due(mine):
        return name
    is_step_done = progress.Progress(mine).is_step_done
    lessons = [one for one in path[:names.index(name)] if one.name.startswith("chapter-")]
    # Names such as "chapter-3b" sort in the order of the course.
    last_begun = max((one.name for one in lessons if is_step_done(one.id)), default="")
    return next((one.id for one in lessons if one.name > last_begun), name)


def _are_news_due(mine: Mine) -> bool:
    """Whether the learner has some progress, and has not been shown the current news yet."""
    file = mine.build / _NEWS_FILE
    was_shown = file.exists() and file.read_text(encoding="utf-8", errors="replace") == table.NEWS
    return not was_shown and (mine.path / progress.FILE).exists()
