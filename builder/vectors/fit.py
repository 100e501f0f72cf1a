"""Builds the vector table multilingual-2 by fitting multilingual-1 to words and sentences. See README.md."""

import argparse
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array

import formats
import languages
import texts
from build import ENCODER, WORD_LISTS, download
from cache import CachedEncoder
from concepts import Concepts, unit
from encoder import Encoder, Floats
from regression import Equations, linear_map
from subwords import Subwords
from vocabulary import WORD_START, Unigram, key, wordpiece_words

ADDED_ROWS = 75_000
CHANGED_ROWS = 43_000
MAX_BYTES = 10_000_000

SMOOTHING = 8e-4
"""A word with this probability in its language has half the weight, as English words have in the base table."""

RARE = 2e-5
"""English words below this probability have their full weight in the base table."""

TYPICAL_WORD, FREQUENT_WORD = 1e-5, 1e-3
"""The weight of a word's equation is 1 at the first probability, and grows with its square root up to the second."""

FOREIGN_RATIO = 5
ENCODER_SHARE = 0.8
ENGLISH_WEIGHT = 4
SENTENCE_WEIGHT = 5
NEWS_WEIGHT = 0.5
OTHER_LANGUAGE_WEIGHT = 0.15
PENALTY = 1
STEPS = 8


@dataclass(frozen=True)
class Words:
    """The frequent words of a language, their probabilities, and the vectors that they should have."""

    texts: list[str]
    probabilities: Floats
    targets: Floats


@dataclass(frozen=True)
class Table:
    """Entries and their vectors."""

    entries: list[str]
    vectors: Floats
    subwords: Subwords

    @staticmethod
    def of(entries: list[str], vectors: Floats) -> Table:
        """Indexes the entries."""
        return Table(entries, vectors, Subwords(entries))

    def embed(self, sentences: list[str]) -> Floats:
        """Returns the sum of each text's vectors."""
        sums: Floats = self.subwords.counts(sentences) @ self.vectors
        return sums


def main() -> None:
    """Encodes the texts, fits the table and writes the rows that differ from the base table."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder that has multilingual-1.bin, and to write to")
    parser.add_argument("--data", type=Path, required=True, help="the data folder")
    parser.add_argument("--cache", type=Path, default=Path("target/encodings"), help="the folder for the encodings")
    arguments = parser.parse_args()
    folder: Path = arguments.folder

    base = Table.of(*formats.read_table((folder / "multilingual-1.bin").read_bytes()))
    model = Encoder(download(ENCODER, "model.safetensors"), quantized=True)
    encoder = CachedEncoder(model, Unigram(download(ENCODER, "tokenizer.json")), arguments.cache)
    lists = texts.words()
    english = mainly_english(lists)
    words = word_targets(base, encoder, lists, Concepts(base.entries, base.vectors, english))
    table = add_words(base, words)
    free = ~english_rows(table, base, english)

    print("fitting to words", flush=True)
    by_word = Equations.joined([word_equations(table, language, own) for language, own in words.items()])
    first = Table(table.entries, by_word.solve(table.vectors, free, PENALTY, STEPS), table.subwords)
    print("fitting to words and sentences", flush=True)
    equations = Equations.joined([by_word, *sentence_equations(first, encoder, arguments.data)])
    vectors = equations.solve(table.vectors, free, PENALTY, STEPS)
    print("refitting the rows that matter most", flush=True)
    changed = most_useful(equations, base, vectors)
    vectors = equations.solve(table.vectors, changed, PENALTY, STEPS)
    write(folder, base, Table(table.entries, vectors, table.subwords), changed, arguments.data)


def mainly_english(lists: dict[str, dict[str, float]]) -> list[str]:
    """Returns the English words, except those that are far more frequent in another language, such as "der"."""
    return [
        word
        for word, probability in lists["en"].items()
        if all(other.get(word, 0) < FOREIGN_RATIO * probability for other in lists.values())
    ]


def word_targets(
    base: Table, encoder: CachedEncoder, lists: dict[str, dict[str, float]], concepts: Concepts
) -> dict[str, Words]:
    """Encodes each frequent word alone, and maps the result into the space of the base table."""
    english = list(lists["en"])
    is_entry = np.array([WORD_START + word in base.subwords.rows for word in english])
    is_example = is_entry & (np.array(list(lists["en"].values())) < RARE)
    to_table = linear_map(encoder.words(english)[is_example], base.embed(english)[is_example], penalty=1e-3)
    words = {}
    for language, frequent in lists.items():
        probabilities = np.array(list(frequent.values()), np.float32)
        vectors = to_table(encoder.words(list(frequent)))
        if language != "en":
            # The encoder gives foreign words shorter and less precise vectors than their English translations.
            vectors = ENCODER_SHARE * vectors + concepts.translate(vectors)
        weights = SMOOTHING / (SMOOTHING + probabilities)
        words[language] = Words(list(frequent), probabilities, vectors * weights[:, None].astype(np.float32))
    return words


def add_words(base: Table, words: dict[str, Words]) -> Table:
    """Appends the words whose pieces describe them worst, weighted by frequency."""
    errors: dict[str, float] = defaultdict(float)
    usual: dict[str, tuple[float, Floats]] = {}
    for own in words.values():
        squares = ((base.embed(own.texts) - own.targets) ** 2).sum(axis=1)
        for word, probability, target, square in zip(own.texts, own.probabilities, own.targets, squares, strict=True):
            entry = key(WORD_START + word)
            if entry in base.subwords.rows:
                continue
            errors[entry] += probability * square
            # A word of several languages starts with its meaning in the one that uses it most.
            if entry not in usual or probability > usual[entry][0]:
                usual[entry] = (probability, target)
    added = sorted(errors, key=lambda entry: (-errors[entry], entry))[:ADDED_ROWS]
    return Table.of(base.entries + added, np.vstack([base.vectors, np.array([usual[entry][1] for entry in added])]))


def english_rows(table: Table, base: Table, english: list[str]) -> NDArray[np.bool_]:
    """Marks the rows of the base table that are English words. They define the space, and do not change."""
    marked = np.zeros(len(table.entries), np.bool_)
    entries = (WORD_START + word for word in english)
    marked[[base.subwords.rows[entry] for entry in entries if entry in base.subwords.rows]] = True
    return marked


def word_equations(table: Table, language: str, words: Words) -> Equations:
    """Requires that the pieces of each word add up to its vector."""
    weights = np.sqrt(np.minimum(words.probabilities, FREQUENT_WORD) / TYPICAL_WORD)
    weights *= ENGLISH_WEIGHT if language == "en" else 1
    return Equations.weighted(table.subwords.counts(words.texts), words.targets, weights)


def sentence_equations(table: Table, encoder: CachedEncoder, data: Path) -> list[Equations]:
    """Requires that news clauses point where the encoder puts them, and translations where their English source is."""
    news = texts.news(data)
    english = news.pop("en")
    to_table = linear_map(unit(encoder.sentences(english)), unit(table.embed(english)), penalty=1e-2)
    equations = [
        towards(table, clauses, to_table(unit(encoder.sentences(clauses))), NEWS_WEIGHT) for clauses in news.values()
    ]
    translations = texts.parallel(data)
    sources = translations.pop(languages.MAIN["en"])
    # The table's own English vector counts too, because classifiers are trained on it.
    targets = unit(to_table(unit(encoder.sentences(sources)))) + unit(table.embed(sources))
    for language, sentences in translations.items():
        if language.endswith(languages.SCRIPTS):
            weight = 1 if language in languages.MAIN.values() else OTHER_LANGUAGE_WEIGHT
            equations.append(towards(table, sentences, targets, weight))
    return equations


def towards(table: Table, sentences: list[str], directions: Floats, weight: float) -> Equations:
    """Requires that each sum turns to a direction and keeps its length."""
    counts: csr_array = table.subwords.counts(sentences)
    lengths = np.linalg.norm(counts @ table.vectors, axis=1, keepdims=True)
    return Equations.weighted(counts, unit(directions) * lengths, SENTENCE_WEIGHT * weight / (1 + counts.sum(axis=1)))


def most_useful(equations: Equations, base: Table, fitted: Floats) -> NDArray[np.bool_]:
    """Marks the added rows, and the rows of the base table whose change reduces the error most."""
    rows = len(base.entries)
    squared_change = ((fitted[:rows] - base.vectors) ** 2).sum(axis=1)
    rounding = formats.PATCH_ERROR * (fitted[:rows] ** 2).sum(axis=1)
    gains = equations.influence()[:rows] * (squared_change - rounding)
    changed = np.arange(len(fitted)) >= rows
    best = np.argsort(-gains, kind="stable")[:CHANGED_ROWS]
    changed[best[gains[best] > 0]] = True
    return changed


def write(folder: Path, base: Table, table: Table, changed: NDArray[np.bool_], data: Path) -> None:
    """Writes the changed rows, their concepts, and the row counts of the held-out passages."""
    concepts = Concepts(base.entries, base.vectors, wordpiece_words(download(WORD_LISTS[1], "tokenizer.json")))
    passages = texts.passages(data)
    names = languages.MAIN | languages.CANDIDATES
    files = {
        "multilingual-2.bin": formats.patch(changed, table.entries[len(base.entries) :], table.vectors[changed]),
        "multilingual-2-concepts.bin": formats.row_set(changed) + concepts.nearest(table.vectors[changed]),
        "multilingual-2-passages.bin": formats.passages(
            {code: table.subwords.counts(passages[name]) for code, name in names.items()}
        ),
    }
    size = sum(map(len, files.values()))
    if size > MAX_BYTES:
        raise SystemExit(f"the files need {size:,} bytes (expected at most {MAX_BYTES:,})")
    for name, content in files.items():
        (folder / name).write_bytes(content)
    print(f"wrote {changed.sum():,} of {len(changed):,} rows in {size:,} bytes")


if __name__ == "__main__":
    main()
