"""The compared systems. Each turns a list of records into their remaining texts."""

import functools
from collections.abc import Callable, Sequence
from typing import Any

import justext
import trafilatura
from datatrove.data import Document
from datatrove.pipeline.filters import C4QualityFilter, FineWebQualityFilter
from datatrove.pipeline.filters.base_filter import BaseFilter
from resiliparse.extract.html2text import extract_plain_text

import parasift
from line_classifier import Classifier, Model

type Record = dict[str, Any]
type System = Callable[[Sequence[Record]], list[str]]

_STOP_LISTS = dict(
    pair.split(":")
    for pair in (
        *("da:Danish", "de:German", "en:English", "es:Spanish", "fr:French", "hi:Hindi", "id:Indonesian"),
        *("it:Italian", "ko:Korean", "lt:Lithuanian", "nl:Dutch", "no:Norwegian_Bokmal", "pl:Polish"),
        *("pt:Portuguese", "ru:Russian", "sv:Swedish", "sw:Swahili", "tr:Turkish", "uk:Ukrainian", "vi:Vietnamese"),
    )
)


def for_pages(cleaner: parasift.Cleaner) -> dict[str, System]:
    return {
        "Parasift": lambda pages: [r.text for r in cleaner.clean_many((p["html"] for p in pages), html=True)],
        "trafilatura": lambda pages: [trafilatura.extract(p["html"], include_comments=False) or "" for p in pages],
        "Resiliparse": lambda pages: [_resiliparse(page["html"]) for page in pages],
        "jusText": lambda pages: [_justext(page["html"], page["language"]) for page in pages],
    }


def for_articles(cleaner: parasift.Cleaner, fasttext: Classifier | None) -> dict[str, System]:
    def clean(articles: Sequence[Record]) -> list[str]:
        results = cleaner.clean_many((a["text"] for a in articles), titles=(a["title"] for a in articles))
        return [result.text for result in results]

    systems: dict[str, System] = {"Parasift": clean}
    if fasttext:
        systems["fastText"] = _fasttext(fasttext.model, fasttext.recall_threshold)
        systems["fastText, best-F1 threshold"] = _fasttext(fasttext.model, fasttext.f1_threshold)
    return systems | {
        "C4, line rules only": _filters(
            C4QualityFilter(min_num_sentences=-1, filter_lorem_ipsum=False, filter_curly_bracket=False)
        ),
        "C4": _filters(C4QualityFilter()),
        "FineWeb": _filters(C4QualityFilter(filter_no_terminal_punct=False), FineWebQualityFilter()),
    }


def _resiliparse(html: str) -> str:
    return str(extract_plain_text(html, main_content=True, list_bullets=False, alt_texts=False, comments=False))


def _justext(html: str, language: str) -> str:
    stop_words = _stop_words(language)
    limits = {} if stop_words else {"stopwords_low": 0, "stopwords_high": 0}  # its language-independent mode
    return "\n".join(p.text for p in justext.justext(html, stop_words, **limits) if not p.is_boilerplate)


@functools.cache
def _stop_words(language: str) -> frozenset[str]:
    return frozenset(justext.get_stoplist(_STOP_LISTS[language]) if language in _STOP_LISTS else ())


def _fasttext(model: Model, threshold: float) -> System:
    return lambda articles: [model.clean(article["text"], threshold) for article in articles]


def _filters(*steps: BaseFilter) -> System:
    def clean(article: Record) -> str:
        document = Document(article["text"], article["id"])
        return document.text if all(step.filter(document) is True for step in steps) else ""

    return lambda articles: [clean(article) for article in articles]
