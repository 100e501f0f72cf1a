"""A step for datatrove pipelines."""

import math
from typing import Unpack

from datatrove.data import Document
from datatrove.pipeline.filters.base_filter import BaseFilter
from datatrove.pipeline.writers.disk_base import DiskWriter
from datatrove.utils.logging import logger

from ._cleaner import Cleaner
from ._options import Options
from ._records import Site
from ._results import Cleaned


class ParasiftFilter(BaseFilter):
    """Removes boilerplate, and drops the documents of which nothing remains.

    By default, that includes articles that are not about geopolitics; pass any_topic=True to keep them.

    It reads the title and the site, which selects the templates, from the metadata. It adds the
    results as "parasift_outcome" and so on. Dropped documents go to the exclusion writer with their
    original text. A document that cannot be processed is logged and passed on unchanged, with the
    outcome "error".

    title_key and site_key name other metadata fields for the title and the site. The result
    "parasift_topic_probability" is NaN if the topic was not checked.
    """

    name = "Parasift"

    def __init__(
        self,
        exclusion_writer: DiskWriter | None = None,
        batch_size: int = 256,
        *,
        html: bool = False,
        title_key: str = "title",
        site_key: str = "url",
        **options: Unpack[Options],
    ) -> None:
        super().__init__(exclusion_writer, batch_size)  # type: ignore[arg-type]
        self.html = html
        self.title_key = title_key
        self.site_key = site_key
        self.cleaner = Cleaner(**options)

    def filter(self, doc: Document) -> bool | tuple[bool, str]:
        return self.filter_batch([doc])[0]

    def filter_batch(self, batch: list[Document]) -> list[bool | tuple[bool, str]]:
        results = self.cleaner.clean_many(
            [doc.text for doc in batch],
            titles=[doc.metadata.get(self.title_key) for doc in batch],
            sites=[self._site(doc) for doc in batch],
            html=self.html,
            errors="keep",
            spans=False,
        )
        return [self._apply(doc, result) for doc, result in zip(batch, results, strict=True)]

    def _site(self, doc: Document) -> Site | None:
        """Returns the field that site_key names, or by default all metadata, in which the site is found as usual."""
        site: Site | None = doc.metadata if self.site_key == "url" else doc.metadata.get(self.site_key)
        return site

    def _apply(self, doc: Document, result: Cleaned) -> bool | tuple[bool, str]:
        for name in "outcome", "topic", "topic_probability", "removed", "language":
            doc.metadata[f"parasift_{name}"] = getattr(result, name)
        if result.topic_probability is None:
            # ParquetWriter takes its column types from the first document, and None has no type.
            doc.metadata["parasift_topic_probability"] = math.nan
        if result.error is not None:
            logger.warning(f"{doc.id} was not cleaned: {result.error}")
            self.stat_update("errors")
            return True
        self.stat_update("paragraphs_removed", value=result.removed)
        if not result.text.strip():
            return False, result.topic if result.topic == "off-topic" else result.outcome
        doc.text = result.text
        return True
