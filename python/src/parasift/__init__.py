"""Removes boilerplate from scraped news, and trains text classifiers. Requires Java 25 or newer, or parasift[java].

    story = parasift.clean(text, title=title, any_topic=True).text

Without any_topic=True, an article that is not about geopolitics is emptied.

The cleaning functions take the arguments of the Cleaner methods of the same name, and any Options.
Calls with the same options share one Java process.

learn_templates finds the lines that recur on each site of a corpus, for the option templates.
find_duplicates finds the texts that nearly equal an earlier one.

correct_topic corrects the topic filter by your labels. TextClassifier and train_topic train models on your own texts.
"""

from collections.abc import Iterable, Iterator
from typing import Any, Unpack

from ._classifier import TextClassifier
from ._cleaner import Cleaner, Errors, shared
from ._duplicates import find_duplicates
from ._errors import (
    JavaNotFoundError,
    NotFittedError,
    OffTopicWarning,
    ParasiftError,
    ParasiftWarning,
    ProcessError,
    RecordError,
)
from ._options import Options
from ._records import Site as _Site
from ._results import Cleaned, Comparison, Evaluation, Paragraph, Prediction, Span, TopicCounts
from ._templates import Template, Templates
from ._training import CorrectedTopic, TrainedTopic, correct_topic, learn_templates, train_topic

__version__ = "3.0.0"
__all__ = [
    "Cleaned",
    "Cleaner",
    "Comparison",
    "CorrectedTopic",
    "Evaluation",
    "JavaNotFoundError",
    "NotFittedError",
    "OffTopicWarning",
    "Options",
    "Paragraph",
    "ParasiftError",
    "ParasiftWarning",
    "Prediction",
    "ProcessError",
    "RecordError",
    "Span",
    "Template",
    "Templates",
    "TextClassifier",
    "TopicCounts",
    "TrainedTopic",
    "classify",
    "classify_many",
    "clean",
    "clean_column",
    "clean_html",
    "clean_many",
    "correct_topic",
    "find_duplicates",
    "learn_templates",
    "train_topic",
]


def clean(text: str, *, title: str | None = None, site: _Site | None = None, **options: Unpack[Options]) -> Cleaned:
    """Removes boilerplate from an article: whole lines, and segments inside the lines that remain.

    By default, an article that is not about geopolitics is emptied. Pass any_topic=True to keep it.
    """
    return shared(options).clean(text, title=title, site=site)


def clean_html(
    html: str | bytes, *, title: str | None = None, site: _Site | None = None, **options: Unpack[Options]
) -> Cleaned:
    """Extracts the article from a web page, using its markup. Bytes must be UTF-8, or declare their charset.

    By default, an article that is not about geopolitics is emptied. Pass any_topic=True to keep it.
    """
    return shared(options).clean_html(html, title=title, site=site)


def classify(
    text: str | bytes,
    *,
    title: str | None = None,
    site: _Site | None = None,
    html: bool = False,
    **options: Unpack[Options],
) -> list[Paragraph]:
    """Returns a prediction for every paragraph. With html=True, the text is a web page and can be bytes.

    By default, an article that is not about geopolitics is all spam. Pass any_topic=True to ignore its topic.
    """
    return shared(options).classify(text, title=title, site=site, html=html)


def clean_many(
    texts: Iterable[str | bytes | None],
    *,
    titles: Iterable[str | None] | None = None,
    sites: Iterable[_Site | None] | None = None,
    html: bool = False,
    errors: Errors = "raise",
    spans: bool = True,
    **options: Unpack[Options],
) -> Iterator[Cleaned]:
    """Cleans any iterable lazily, in batches; see Cleaner.clean_many.

    By default, an article that is not about geopolitics is emptied. Pass any_topic=True to keep it.
    """
    return shared(options).clean_many(texts, titles=titles, sites=sites, html=html, errors=errors, spans=spans)


def classify_many(
    texts: Iterable[str | bytes | None],
    *,
    titles: Iterable[str | None] | None = None,
    sites: Iterable[_Site | None] | None = None,
    html: bool = False,
    **options: Unpack[Options],
) -> Iterator[list[Paragraph]]:
    """Classifies any iterable lazily, in batches; see Cleaner.classify_many.

    By default, an article that is not about geopolitics is all spam. Pass any_topic=True to ignore its topic.
    """
    return shared(options).classify_many(texts, titles=titles, sites=sites, html=html)


def clean_column(
    texts: Iterable[Any],
    *,
    titles: Iterable[str | None] | None = None,
    sites: Iterable[_Site | None] | None = None,
    html: bool = False,
    errors: Errors = "raise",
    spans: bool = False,
    **options: Unpack[Options],
) -> Any:
    """Cleans a list or a pandas, polars, Arrow or Hugging Face column into a table; see Cleaner.clean_column.

    By default, an article that is not about geopolitics is emptied. Pass any_topic=True to keep it.
    """
    return shared(options).clean_column(texts, titles=titles, sites=sites, html=html, errors=errors, spans=spans)
