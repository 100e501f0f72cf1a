"""The client that cleans and classifies articles."""

import dataclasses
import threading
import uuid
from collections.abc import Iterable, Iterator
from typing import Any, Literal, Self, Unpack

from . import _batches, _columns, _dataset_map, _process, _records
from ._errors import OffTopicWarning, RecordError, warn
from ._options import Options, arguments, file_times, has_topic_option, template_content
from ._records import Request, Site
from ._results import Cleaned, Paragraph

type Errors = Literal["raise", "keep"]

# Acquired by the first warning and never released.
_off_topic_warning = threading.Lock()


class Cleaner:
    """Cleans and classifies articles in one Java process, which starts on first use.

    By default, articles that are not about geopolitics are emptied. Pass any_topic=True to keep them.

    It is thread-safe and can be pickled. Each worker process starts its own Java process.
    """

    _has_topic_option = False  # for pickles of version 0.3
    _has_templates = False

    def __init__(self, **options: Unpack[Options]) -> None:
        self._process = _process.Process(arguments(options), file_times(options), templates=template_content(options))
        self._has_topic_option = has_topic_option(options)
        self._has_templates = options.get("templates") is not None

    def clean(self, text: str, *, title: str | None = None, site: Site | None = None) -> Cleaned:
        """Removes boilerplate from an article: whole lines, and segments inside the lines that remain.

        An article that is not about geopolitics is emptied, unless the cleaner has any_topic=True.
        The title is evidence of the topic. The site, a name, URL or metadata dict, selects the templates.
        A ParasiftWarning is issued if the site does not fit the templates. Only the first text with a site and
        the first without one are checked.
        """
        return self._cleaned(text, self._answer(Request(), text, title, site))

    def clean_html(self, html: str | bytes, *, title: str | None = None, site: Site | None = None) -> Cleaned:
        """Extracts the article from a web page, using its markup. Bytes must be UTF-8, or declare their charset.

        An article that is not about geopolitics is emptied, unless the cleaner has any_topic=True.
        """
        return self._cleaned(html, self._answer(Request(html=True), html, title, site))

    def classify(
        self, text: str | bytes, *, title: str | None = None, site: Site | None = None, html: bool = False
    ) -> list[Paragraph]:
        """Returns a prediction for every paragraph. With html=True, the text is a web page and can be bytes.

        An article that is not about geopolitics is all spam, unless the cleaner has any_topic=True.
        """
        return _records.paragraphs(text, self._answer(Request(html, classify=True), text, title, site))

    def clean_many(
        self,
        texts: Iterable[str | bytes | None],
        *,
        titles: Iterable[str | None] | None = None,
        sites: Iterable[Site | None] | None = None,
        html: bool = False,
        errors: Errors = "raise",
        spans: bool = True,
    ) -> Iterator[Cleaned]:
        """Yields one result per text, in order, reading at most 256 texts ahead.

        An article that is not about geopolitics is emptied, unless the cleaner has any_topic=True.
        A missing text has the outcome "no-text". With errors="keep", an article that fails is
        returned unchanged with the outcome "error", instead of raising RecordError.
        With spans=False, no time is spent on finding reasons, and the spans of every result are empty.
        If the iterable raises an exception, the results of all earlier texts are yielded first.
        """
        if errors not in ("raise", "keep"):
            raise ValueError(f"errors is {errors!r} (expected 'raise' or 'keep')")
        rows = _batches.rows(texts, titles=titles, sites=sites)
        answers = self._answers(rows, Request(html, details=spans), _batches.count(texts))
        if errors == "keep":
            return (self._cleaned_or_kept(answer) for answer in answers)
        return (answer.read_in_batch(self._cleaned) for answer in answers)

    def classify_many(
        self,
        texts: Iterable[str | bytes | None],
        *,
        titles: Iterable[str | None] | None = None,
        sites: Iterable[Site | None] | None = None,
        html: bool = False,
    ) -> Iterator[list[Paragraph]]:
        """Yields the predictions for each text, in order, reading at most 256 texts ahead.

        An article that is not about geopolitics is all spam, unless the cleaner has any_topic=True.
        A missing text has no paragraphs.
        If the iterable raises an exception, the results of all earlier texts are yielded first.
        """
        rows = _batches.rows(texts, titles=titles, sites=sites)
        answers = self._answers(rows, Request(html, classify=True), _batches.count(texts))
        return (answer.read_in_batch(_records.paragraphs) for answer in answers)

    def clean_column(
        self,
        texts: Iterable[Any],
        *,
        titles: Iterable[str | None] | None = None,
        sites: Iterable[Site | None] | None = None,
        html: bool = False,
        errors: Errors = "raise",
        spans: bool = False,
    ) -> Any:
        """Cleans a column and returns a table with a column per attribute of Cleaned; spans only on request.

        An article that is not about geopolitics is emptied, unless the cleaner has any_topic=True.

        The table is a pandas or polars DataFrame, an Arrow Table or a Hugging Face Dataset, according to
        the library of the texts. For a list, or a pandas array or index, it is a dict of lists. Missing texts
        stay missing. A Series gives a frame with its index, by which titles and sites that are Series are aligned.

        polars, Arrow and Hugging Face tables can hold only valid text. In these, a lone surrogate becomes U+FFFD,
        and a failed input that is not a string becomes null.

        Inside Dataset.map, the dict replaces only the column "text". Any other name that the dataset has already
        gets the prefix "parasift_".
        """
        inputs = list(_columns.values(texts, "texts"))
        titles, sites = _columns.aligned(titles, texts), _columns.aligned(sites, texts)
        results = self.clean_many(inputs, titles=titles, sites=sites, html=html, errors=errors, spans=spans)
        columns = _columns.of_results(inputs, results, spans)
        return _dataset_map.adapted(_columns.table_like(texts, columns), columns)

    def close(self) -> None:
        """Ends the process, as garbage collection and exit do. A later call starts a new one.

        A call in another thread gets five seconds to finish, and one that a signal handler has
        interrupted gets none. It then raises ProcessError.
        """
        self._process.close()

    def _answer(self, request: Request, text: object, title: object, site: object) -> bytes:
        """Answers one text. The first with a site and the first without one are checked against the templates."""
        has_site = not _columns.is_missing(site) and site != ""
        is_blank = not isinstance(text, str | bytes | bytearray) or not text.strip()
        if not self._has_templates or is_blank or has_site in self._process.checked_sites:
            return self._call(request.encode(text, title, site))
        batch = uuid.uuid4().hex
        answer = self._call(dataclasses.replace(request, batch=batch).encode(text, title, site))
        self._process.checked_sites.add(has_site)
        self._end_batch(batch)
        return answer

    def _answers(self, rows: Iterator[_batches.Row], request: Request, total: int) -> Iterator[_batches.Answer]:
        """Yields the answer to each row, and then warns if the templates did not fit the sites of the rows."""
        batch = uuid.uuid4().hex if self._has_templates else ""
        yield from _batches.answers(self._process, rows, dataclasses.replace(request, batch=batch).encode, total)
        if batch:
            self._end_batch(batch)

    def _end_batch(self, batch: str) -> None:
        for message in _records.warnings(self._call(_records.end_of_batch(batch))):
            warn(f"templates: {message}")

    def _call(self, request: bytes) -> bytes:
        return self._process.exchange([request])[0]

    def _cleaned(self, text: object, answer: bytes) -> Cleaned:
        result = _records.cleaned(text, answer)
        if result.topic == "off-topic" and result.outcome == "emptied" and not self._has_topic_option:
            _warn_off_topic()
        return result

    def _cleaned_or_kept(self, answer: _batches.Answer) -> Cleaned:
        try:
            return answer.read(self._cleaned)
        except RecordError as error:
            return Cleaned(answer.text, outcome="error", error=str(error))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


def shared(options: Options) -> Cleaner:
    """Returns a cleaner that shares its process with other calls with these options."""
    cleaner = Cleaner.__new__(Cleaner)
    cleaner._process = _process.shared(arguments(options), file_times(options), template_content(options))
    cleaner._has_topic_option = has_topic_option(options)
    cleaner._has_templates = options.get("templates") is not None
    return cleaner


def _warn_off_topic() -> None:
    if _off_topic_warning.acquire(blocking=False):
        warn(
            "an article was emptied because it is not about the model's topic, which is geopolitics by default. "
            "Pass any_topic=True to keep articles on any topic, or any_topic=False to filter without this warning.",
            OffTopicWarning,
        )
