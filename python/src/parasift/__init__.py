"""Removes boilerplate from scraped news. Requires Java 17 or newer.

    story = parasift.clean(text, title=title).text

The functions take the arguments of the Cleaner methods of the same name, and any Options.
Calls with the same options share one Java process.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Any

from ._cleaner import Cleaner, Errors, shared
from ._errors import JavaNotFoundError, ParasiftError, ProcessError, RecordError
from ._options import Options
from ._records import Cleaned, Paragraph

if TYPE_CHECKING:
    import pandas
    from typing_extensions import Unpack

__version__ = "0.4.0"
__all__ = [
    "Cleaned",
    "Cleaner",
    "JavaNotFoundError",
    "Options",
    "Paragraph",
    "ParasiftError",
    "ProcessError",
    "RecordError",
    "classify",
    "clean",
    "clean_column",
    "clean_html",
    "clean_many",
]


def clean(text: str, *, title: str | None = None, site: str | None = None, **options: Unpack[Options]) -> Cleaned:
    """Removes boilerplate from an article with one paragraph per line."""
    return shared(options).clean(text, title=title, site=site)


def clean_html(html: str, *, title: str | None = None, site: str | None = None, **options: Unpack[Options]) -> Cleaned:
    """Extracts the article from a web page, using its markup."""
    return shared(options).clean_html(html, title=title, site=site)


def classify(
    text: str,
    *,
    title: str | None = None,
    site: str | None = None,
    html: bool = False,
    **options: Unpack[Options],
) -> list[Paragraph]:
    """Returns a prediction for every paragraph."""
    return shared(options).classify(text, title=title, site=site, html=html)


def clean_many(
    texts: Iterable[str | None],
    *,
    titles: Iterable[str | None] | None = None,
    sites: Iterable[str | None] | None = None,
    html: bool = False,
    errors: Errors = "raise",
    **options: Unpack[Options],
) -> Iterator[Cleaned]:
    """Cleans any iterable lazily, in batches; see Cleaner.clean_many."""
    return shared(options).clean_many(texts, titles=titles, sites=sites, html=html, errors=errors)


def clean_column(
    texts: pandas.Series[Any],
    *,
    titles: Iterable[str | None] | None = None,
    sites: Iterable[str | None] | None = None,
    html: bool = False,
    errors: Errors = "raise",
    **options: Unpack[Options],
) -> pandas.DataFrame:
    """Cleans a pandas column and returns a frame with its index; see Cleaner.clean_column."""
    return shared(options).clean_column(texts, titles=titles, sites=sites, html=html, errors=errors)
