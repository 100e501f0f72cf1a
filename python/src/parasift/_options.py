"""Converts keyword options to command-line arguments."""

import os
from collections.abc import Iterable, Mapping
from typing import TypedDict

from ._records import REQUEST_FIELD
from ._templates import Templates


class Options(TypedDict, total=False):
    """The options of ``parasift clean``, with underscores for hyphens. None means the default.

    By default, articles that are not about geopolitics are emptied. The first three options change that.

    Attributes:
        any_topic: Whether to keep articles on any topic, and remove only their spam paragraphs.
        topic_threshold: The topic probability below which an article is emptied.
        keep_articles_with: Phrases that exempt an article from the topic filter.
        templates: A template file, or the result of learn_templates. Pass each article's site as well.
        drop_threshold: The spam probability at or above which a paragraph is removed.
        whole_lines: Whether to remove only complete lines. By default, boilerplate inside a line is removed too.
        markdown: Whether the cleaned text of HTML is Markdown. Spans still refer to the extracted text.
        keep_unrelated: Whether to skip the search for advertisements and paragraphs on another topic.
        drop_label: The label or labels to remove, for a model without the label spam.
        most_probable: Whether to ignore the thresholds that training selects for rare labels.
    """

    model: str | os.PathLike[str] | None
    markup_model: str | os.PathLike[str] | None
    any_topic: bool
    topic_threshold: float | None
    keep: str | Iterable[str] | None
    drop: str | Iterable[str] | None
    keep_articles_with: str | Iterable[str] | None
    keep_at_least: float | None
    keep_other_languages: bool
    body_only: bool
    text_only: bool
    threads: int | None
    largest_record: int | str | None
    templates: str | os.PathLike[str] | Templates | None
    drop_threshold: float | None
    whole_lines: bool
    markdown: bool
    keep_unrelated: bool
    drop_label: str | Iterable[str] | None
    most_probable: bool


_FILES = ("model", "markup_model", "vectors", "templates", "encoder")
_SWITCHES = (
    "any_topic",
    "anyway",
    "keep_other_languages",
    "body_only",
    "text_only",
    "whole_lines",
    "markdown",
    "keep_unrelated",
    "most_probable",
)
_TOPIC_OPTIONS = ("any_topic", "topic_threshold", "keep_articles_with")


def arguments(options: Options) -> tuple[str, ...]:
    """Returns the arguments for cleaning. The Java process validates their values."""
    for name in options:
        if name not in Options.__annotations__:
            known = ", ".join(Options.__annotations__)
            raise TypeError(f"unknown option {name!r} (expected one of {known})")
    if not isinstance(templates := options.get("templates"), str | os.PathLike | Templates | None):
        raise TypeError(f"templates is a {type(templates).__name__} (expected a path or the result of learn_templates)")
    # Each request is a whole article, even if it has the title or URL of another.
    requests = ("--from=jsonl", "--article-column=", f"--request-field={REQUEST_FIELD}")
    return ("clean", "-", *requests, "--to=jsonl", *flags(options))


def flags(options: Mapping[str, object]) -> list[str]:
    """Returns a flag for each option that is not None, repeating it for a list. Templates in memory have none."""
    words = []
    for name, value in sorted(options.items()):
        flag = "--" + name.replace("_", "-")
        if value is None or isinstance(value, Templates):
            continue
        if name in _SWITCHES:
            words += [flag] if value else []
        elif name in _FILES and isinstance(value, str | os.PathLike) and value != "built-in":
            # The process may start later, after a change of the working directory.
            words.append(f"{flag}={os.path.abspath(os.path.expanduser(value))}")
        elif isinstance(value, Iterable) and not isinstance(value, str):
            words += [f"{flag}={item}" for item in value]
        else:
            words.append(f"{flag}={value}")
    return words


def has_topic_option(options: Options) -> bool:
    """Tests whether the caller has configured the topic filter, even if only with any_topic=False."""
    return any(options.get(name) is not None for name in _TOPIC_OPTIONS)


def file_times(options: Options) -> tuple[float, ...]:
    """Returns the modification times of the model and template files that exist."""
    files = (options.get("model"), options.get("markup_model"), options.get("templates"))
    paths = (os.path.expanduser(file) for file in files if isinstance(file, str | os.PathLike))
    return tuple(os.path.getmtime(path) for path in paths if os.path.exists(path))


def template_content(options: Options) -> bytes:
    """Returns the templates that are in memory, as a file's contents, or nothing."""
    templates = options.get("templates")
    return templates.content if isinstance(templates, Templates) else b""
