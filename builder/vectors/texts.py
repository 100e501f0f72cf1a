"""Reads the texts to which the table is fitted: parallel sentences, news clauses and frequent words."""

import hashlib
import itertools
import json
import lzma
import re
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import wordfreq

import languages
from vocabulary import script

PARALLEL = "languages/sib200-train.jsonl.xz"

HELD_OUT = 4
"""Every fourth parallel sentence is left out in all languages, so that `parasift bench vectors` can test on it."""

PASSAGE_SENTENCES = 8

NEWS = ("languages/text-multi", "text-news", "topics/multi-pool", "topics/news-pool")

MEASURED = ("languages/sites-dev", "topics/multi-dev", "topics/topics-dev")
"""These articles are not fitted, and neither are other articles from the sites of the first file."""

NEWS_LANGUAGES = ("ar", "en", "es", "fa", "hi", "ru", "tr", "zh")
"""The languages with enough news, apart from those that the encoder or the table does not cover."""

CLAUSES = 14_000
ENGLISH_CLAUSES = 40_000
CLAUSE_WORDS = 12

WORDS = 30_000

CLAUSE_END = re.compile(r"[.,;:!?،؛؟।]\s|[\n。，；：！？]")


def parallel(data: Path) -> dict[str, list[str]]:
    """Returns the sentences of SIB-200 that are not held out, in the same order for each language and script."""
    return {
        language: [record["text"] for number, record in enumerate(sentences) if number % HELD_OUT != 0]
        for language, sentences in by_language(data).items()
    }


def passages(data: Path) -> dict[str, list[str]]:
    """Joins the held-out sentences of SIB-200 into passages, nearly all of which have a single topic."""
    joined = {}
    for language, sentences in by_language(data).items():
        held_out = [record["text"] for record in sorted(sentences[::HELD_OUT], key=lambda record: record["topic"])]
        joined[language] = [" ".join(batch) for batch in itertools.batched(held_out, PASSAGE_SENTENCES, strict=False)]
    return joined


def news(data: Path) -> dict[str, list[str]]:
    """Returns distinct clauses by language. Sites take turns, and headlines and leads come first."""
    measured = [list(records(data / f"{name}.jsonl.xz")) for name in MEASURED]
    sites = {article["site"].removeprefix("www.") for article in measured[0]}
    titles = {article["title"] for articles in measured for article in articles if article["title"]}
    by_site: dict[str, dict[str, list[tuple[int, str]]]] = defaultdict(lambda: defaultdict(list))
    for name in NEWS:
        for article in records(data / f"{name}.jsonl.xz"):
            language, site, title = article.get("language", "en"), article["site"], article["title"] or ""
            trainable = article.get("may_train", True) and site.removeprefix("www.") not in sites
            if trainable and language in NEWS_LANGUAGES and title not in titles:
                by_site[language][site].extend(enumerate(clauses(title + "\n" + article["text"])))
    return {
        language: in_turns(list(by_site[language].values()))[: ENGLISH_CLAUSES if language == "en" else CLAUSES]
        for language in NEWS_LANGUAGES
    }


def words() -> dict[str, dict[str, float]]:
    """Returns the most frequent words of each language and their probabilities."""
    lists = {}
    for language in languages.MAIN:
        frequent = [item for item in wordfreq.get_frequency_dict(language, "small").items() if script(item[0])]
        lists[language] = dict(frequent[:WORDS])
    return lists


def clauses(text: str) -> Iterator[str]:
    """Splits a text into short pieces, which tell more about each word than whole sentences do."""
    for clause in CLAUSE_END.split(text):
        parts = clause.split()
        count = -(-len(parts) // CLAUSE_WORDS)
        for number in range(count):
            piece = " ".join(parts[number * len(parts) // count : (number + 1) * len(parts) // count])
            if len(piece) <= 200 and sum(len(c.encode()) for c in piece if c.isalpha()) >= 20:
                yield piece


def in_turns(sites: list[list[tuple[int, str]]]) -> list[str]:
    """Merges the clauses of several sites, each given with its position in its article."""
    ranked: list[tuple[int, str]] = []
    for site in sites:
        ordered = sorted(site, key=lambda clause: (clause[0], hashlib.sha256(clause[1].encode()).digest()))
        ranked.extend((rank, text) for rank, (_, text) in enumerate(ordered))
    return list(dict.fromkeys(text for _, text in sorted(ranked)))


@cache
def by_language(data: Path) -> dict[str, list[dict[str, Any]]]:
    """Reads SIB-200."""
    sentences = defaultdict(list)
    for record in records(data / PARALLEL):
        sentences[record["language"]].append(record)
    return sentences


def records(file: Path) -> Iterator[dict[str, Any]]:
    """Reads a compressed JSON Lines file."""
    with lzma.open(file, "rt", encoding="utf-8") as lines:
        yield from map(json.loads, lines)
