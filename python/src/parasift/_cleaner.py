"""The client."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Any, Literal

from . import _process, _records
from ._errors import RecordError
from ._options import Options, arguments, model_times
from ._records import Cleaned, Paragraph

if TYPE_CHECKING:
    import pandas
    from typing_extensions import Self, Unpack

Errors = Literal["raise", "keep"]

_MAX_BATCH_ARTICLES = 256
_MAX_BATCH_BYTES = 4 << 20


class Cleaner:
    """Cleans and classifies articles in one Java process, which starts on first use.

    It is thread-safe and can be pickled. Each worker process starts its own Java process.
    """

    def __init__(self, **options: Unpack[Options]) -> None:
        self._process = _process.Process(arguments(options), model_times(options))

    def clean(self, text: str, *, title: str | None = None, site: str | None = None) -> Cleaned:
        """Removes boilerplate from an article with one paragraph per line.

        The title is evidence of the topic. The site, a name or URL, is for adapted models.
        """
        return _records.cleaned(self._call(_records.request(text, title, site, html=False)))

    def clean_html(self, html: str, *, title: str | None = None, site: str | None = None) -> Cleaned:
        """Extracts the article from a web page, using its markup."""
        return _records.cleaned(self._call(_records.request(html, title, site, html=True)))

    def classify(
        self, text: str, *, title: str | None = None, site: str | None = None, html: bool = False
    ) -> list[Paragraph]:
        """Returns a prediction for every paragraph."""
        return _records.paragraphs(self._call(_records.request(text, title, site, html, True)))

    def clean_many(
        self,
        texts: Iterable[str | None],
        *,
        titles: Iterable[str | None] | None = None,
        sites: Iterable[str | None] | None = None,
        html: bool = False,
        errors: Errors = "raise",
    ) -> Iterator[Cleaned]:
        """Yields one result per text, in order, reading at most 256 texts ahead.

        A missing text has the outcome "no-text". With errors="keep", an article that fails is
        returned unchanged with the outcome "error", instead of raising RecordError.
        """
        if errors not in ("raise", "keep"):
            raise ValueError(f"errors is {errors!r} (expected 'raise' or 'keep')")
        for name, values in ("texts", texts), ("titles", titles), ("sites", sites):
            if isinstance(values, str | bytes | dict) or hasattr(values, "columns"):
                raise TypeError(f"{name} is a {type(values).__name__} (expected a list or column)")
        rows = _extend(_extend(zip(texts), titles, "titles"), sites, "sites")
        return self._clean_rows(rows, html, errors)

    def clean_column(
        self,
        texts: pandas.Series[Any],
        *,
        titles: Iterable[str | None] | None = None,
        sites: Iterable[str | None] | None = None,
        html: bool = False,
        errors: Errors = "raise",
    ) -> pandas.DataFrame:
        """Returns a frame with the index of the texts and a column per attribute of Cleaned.

        Missing texts stay missing. Titles and sites that are Series are aligned by index.
        """
        import pandas

        def aligned(values: Iterable[str | None] | None) -> Iterable[str | None] | None:
            return values.reindex(texts.index) if isinstance(values, pandas.Series) else values

        results = self.clean_many(texts, titles=aligned(titles), sites=aligned(sites), html=html, errors=errors)
        names = [field.name for field in dataclasses.fields(Cleaned)]
        frame = pandas.DataFrame(map(vars, results), index=texts.index, columns=names)
        frame["text"] = frame["text"].mask(texts.isna().to_numpy())
        return frame.astype({"removed": int, "topic_probability": float})

    def close(self) -> None:
        """Ends the process, as garbage collection and exit do. A later call starts a new one."""
        self._process.close()

    def _call(self, request: bytes) -> bytes:
        return self._process.exchange([request])[0]

    def _clean_rows(self, rows: Iterator[tuple[Any, ...]], html: bool, errors: Errors) -> Iterator[Cleaned]:
        for position, (text, answer) in enumerate(self._answers(rows, html)):
            try:
                if isinstance(answer, RecordError):
                    raise answer
                result = _records.cleaned(answer)
            except RecordError as error:
                if errors == "raise":
                    raise RecordError(f"article at position {position}: {error}") from None
                result = Cleaned(text, outcome="error", error=str(error))
            yield result

    def _answers(self, rows: Iterator[tuple[Any, ...]], html: bool) -> Iterator[tuple[Any, bytes | RecordError]]:
        """Pairs each text with its answer. The caller's iterator never runs during an exchange."""
        while batch := _next_batch(rows, html):
            valid = [request for _, request in batch if isinstance(request, bytes)]
            answers = iter(self._process.exchange(valid))
            for text, request in batch:
                yield text, next(answers) if isinstance(request, bytes) else request

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


def shared(options: Options) -> Cleaner:
    """Returns a cleaner that shares its process with other calls with these options."""
    cleaner = Cleaner.__new__(Cleaner)
    cleaner._process = _process.shared(arguments(options), model_times(options))
    return cleaner


def _extend(rows: Iterator[tuple[Any, ...]], column: Iterable[object] | None, name: str) -> Iterator[tuple[Any, ...]]:
    """Appends a column to the rows, which must have the same length."""
    values, end = iter(() if column is None else column), object()
    for row in rows:
        value = None if column is None else next(values, end)
        if value is end:
            raise ValueError(f"there are fewer {name} than texts")
        yield (*row, value)
    if next(values, end) is not end:
        raise ValueError(f"there are more {name} than texts")


def _next_batch(rows: Iterator[tuple[Any, ...]], html: bool) -> list[tuple[Any, bytes | RecordError]]:
    batch: list[tuple[Any, bytes | RecordError]] = []
    size = 0
    for text, title, site in rows:
        try:
            request = _records.request(text, title, site, html)
            size += len(request)
            batch.append((text, request))
        except RecordError as error:
            batch.append((text, error))
        if len(batch) == _MAX_BATCH_ARTICLES or size >= _MAX_BATCH_BYTES:
            break
    return batch
