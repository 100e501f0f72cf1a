"""Runs Parasift and its peers on one core, and writes a report in the JSON format of ScoreReport."""

import argparse
import csv
import hashlib
import json
import lzma
import os
import re
import statistics
import sys
import time
import zlib
from collections.abc import Sequence
from decimal import ROUND_HALF_UP, Decimal
from importlib.metadata import version
from pathlib import Path

import parasift
from line_classifier import CANDIDATES, STORY_RECALL, Classifier, Line, train
from scores import estimate, gram_scores, ratio
from systems import Record, System, for_articles, for_pages

OURS = "Parasift"
SPEED = "MB/s"
_PASSES = 4  # at least; the first half is warm-up
_JAVA_MEGABYTES = 60  # at least; the JIT compiler responds to the work done, whatever time that takes
_MOST_PASSES = 1000
_LINE_BREAK = re.compile("[\n\v\f\r\x85\u2028\u2029]")
_INVISIBLE = re.compile("^[\\s\u200b-\u200f\u2060\ufeff\xad]+|[\\s\u200b-\u200f\u2060\ufeff\xad]+$")
_CITATION = re.compile(r"\[\d*]|\[edit]|\[citation needed]")  # C4 deletes these from the lines it keeps


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in "pages", "articles", "labels", "out":
        parser.add_argument(name, type=Path)
    parser.add_argument("--held-out", type=Path)
    parser.add_argument("--training", type=Path, help="labelled lines for fastText, which is skipped without them")
    parser.add_argument("--quick", action="store_true")
    args = parser.parse_args()
    if not hasattr(os, "sched_setaffinity"):
        sys.exit("pinning to one core requires Linux")
    for thread in os.listdir("/proc/self/task"):  # child processes inherit the affinity
        os.sched_setaffinity(int(thread), {max(os.sched_getaffinity(0))})

    fasttext = train_fasttext(args.training, args.quick) if args.training else None
    limit, seconds = (20, 0) if args.quick else (None, 5)
    pages, articles = read_jsonl(args.pages)[:limit], read_articles(args.articles, args.labels)[:limit]
    with parasift.Cleaner(any_topic=True) as cleaner:
        cleaned, text_speed = measure(for_articles(cleaner, fasttext), articles, "text", seconds)
        labels = score_articles(cleaner, articles, cleaned)
    with parasift.Cleaner(any_topic=True) as cleaner:
        extracted, page_speed = measure(for_pages(cleaner), pages, "html", seconds)
    if args.held_out:
        held_out = {record["id"]: record["text"] for record in read_jsonl(args.held_out)}
        extracted[OURS] = [held_out[page["id"]] for page in pages]
    grams = score_pages(pages, extracted, bool(args.held_out))

    files = filter(None, [args.pages, args.articles, args.labels, args.held_out, args.training])
    packages = ["trafilatura", "Resiliparse", "jusText", "datatrove", *(["fastText"] if fasttext else [])]
    peers = ", ".join(f"{name} {version(name)}" for name in packages)
    inputs = f"{len(articles)} articles from {count_sites(articles)} sites"
    inputs += f", {len(pages)} pages from {count_sites(pages)} sites"
    report = {
        "run": {"Input": f"{inputs}; {peers}, Python {sys.version.split()[0]}"},
        "sha256": {file.name: hashlib.sha256(file.read_bytes()).hexdigest() for file in files},
        "tables": tables(labels, grams, text_speed + page_speed, bool(args.held_out), fasttext),
        "name": "peers",
        "title": "Comparison with other cleaning tools",
        "finding": finding(labels, grams, text_speed, page_speed),
    }
    args.out.write_text(json.dumps(report, indent=1) + "\n")


def train_fasttext(file: Path, quick: bool) -> Classifier:
    lines = [Line(row["site"], row["text"], row["spam"], row["heldOut"], row["drawn"]) for row in read_jsonl(file)]
    return train([line for line in lines if line.drawn], CANDIDATES[:1]) if quick else train(lines)


def read_jsonl(file: Path) -> list[Record]:
    with (lzma.open if file.suffix == ".xz" else open)(file, "rb") as lines:
        return [json.loads(line) for line in lines]


def read_articles(texts: Path, labels: Path) -> list[Record]:
    """Returns the labelled articles. "spam" maps paragraph numbers to labels, without the unsure ones."""
    records, articles = {record["id"]: record for record in read_jsonl(texts)}, dict[str, Record]()
    with labels.open(encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file):
            if row["article"] not in articles:
                record = records[row["article"]]
                lines = [line for raw in _LINE_BREAK.split(record["text"]) if (line := _INVISIBLE.sub("", raw))]
                articles[row["article"]] = {
                    "title": None,
                    **record,
                    "site": row["site"],
                    "text": "\n".join(lines),
                    "spam": {},
                }
            if row["sure"] != "no":
                articles[row["article"]]["spam"][int(row["paragraph"])] = row["label"] == "spam"
    return list(articles.values())


def count_sites(records: Sequence[Record]) -> int:
    return len({record["site"] for record in records})


def measure(
    systems: dict[str, System], records: Sequence[Record], field: str, seconds: float
) -> tuple[dict[str, list[str]], list[Record]]:
    """Returns each system's output and a row of speeds."""
    megabytes = sum(len(record[field].encode(errors="replace")) for record in records) / 1e6
    outputs, rows = {}, []
    for name, system in systems.items():
        print(f"running {name} on {field}", file=sys.stderr)
        times: list[float] = []
        passes = max(_PASSES, min(_MOST_PASSES, _JAVA_MEGABYTES / megabytes)) if name == OURS else _PASSES
        while len(times) < (passes if seconds else 1) or sum(times) < seconds:
            start = time.perf_counter()
            outputs[name] = system(records)
            times.append(time.perf_counter() - start)
        warm = statistics.median(times[len(times) // 2 :])
        rows.append(
            {
                "Input": "Web pages" if field == "html" else "Text",
                "System": name,
                SPEED: round(megabytes / warm, 2),
                "Records/s": round(len(records) / warm),
                "First pass (s)": round(times[0], 2),
                "Passes": len(times),
            }
        )
    return outputs, rows


def score_articles(cleaner: parasift.Cleaner, articles: list[Record], outputs: dict[str, list[str]]) -> list[Record]:
    rows = []
    for name, texts in outputs.items():
        found: list[tuple[str, bool, bool]] = []
        for article, text in zip(articles, texts, strict=True):
            lines = article["text"].split("\n")
            if name == OURS:  # its text does not show which copy of a repeated line was removed
                dropped = [p.decision == "DROP" for p in cleaner.classify(article["text"], title=article["title"])]
                assert len(dropped) == len(lines), article["id"]
            else:
                kept = {line.strip() for line in text.split("\n")} - {""}
                dropped = [kept.isdisjoint((line, _CITATION.sub("", line).strip())) for line in lines]
            found += [(article["site"], spam, dropped[number]) for number, spam in article["spam"].items()]
        hits = sum(spam and drop for _, spam, drop in found)
        rows.append(
            {
                "System": name,
                "Spam F1": estimate((site, 2 * (spam and drop), spam + drop) for site, spam, drop in found),
                "Precision": ratio(hits, sum(drop for _, _, drop in found)),
                "Recall": ratio(hits, sum(spam for _, spam, _ in found)),
                "On-topic recall": estimate((site, not (spam or drop), not spam) for site, spam, drop in found),
                "Articles emptied": sum(not text.strip() for text in texts),
            }
        )
    return rows


def score_pages(pages: list[Record], outputs: dict[str, list[str]], held_out: bool) -> list[Record]:
    groups = {
        "Not used for development": [held_out and zlib.crc32(page["site"].encode()) % 4 == 0 for page in pages],
        "All": [True] * len(pages),
        "English": [page["language"] == "en" for page in pages],
        "Other languages": [page["language"] != "en" for page in pages],
    }
    for source in sorted({page["origin"] for page in pages if "origin" in page}):
        groups[f"From {source}"] = [page.get("origin") == source for page in pages]
    scored = {
        name: [
            (
                page["site"],
                gram_scores(page["body"], text, page.get("optional", []) + page.get("extras", [])),
                gram_scores(page["body"], text, page.get("optional", [])),
            )
            for page, text in zip(pages, texts, strict=True)
        ]
        for name, texts in outputs.items()
    }
    return [
        {
            "Pages": f"{group} ({len(own)})",
            "System": f"{name} (training data)" if name == OURS and not held_out else name,
            "F1": estimate((site, lenient[0], 1) for site, lenient, _ in own),
            "Precision": ratio(sum(lenient[1] for _, lenient, _ in own), len(own)),
            "Recall": ratio(sum(lenient[2] for _, lenient, _ in own), len(own)),
            "Strict F1": ratio(sum(strict[0] for _, _, strict in own), len(own)),
            "Pages that lose half": sum(strict[2] < 0.5 for _, _, strict in own),
        }
        for group, members in groups.items()
        for name, scores in scored.items()
        if (own := [score for score, member in zip(scores, members, strict=True) if member])
    ]


def tables(
    labels: list[Record], grams: list[Record], speeds: list[Record], held_out: bool, fasttext: Classifier | None
) -> list[Record]:
    text = (
        "Paragraphs of English news articles, model-labelled; unsure labels are excluded. The default labels are a test"
        " set of sites that were not used for training. The figures are biased in Parasift's favour; see"
        " `docs/reference/results.md#bias`.\n\n"
        "Parasift runs with `--any-topic`. C4 is datatrove's"
        " `C4QualityFilter`. FineWeb is that filter without its punctuation rule, followed by `FineWebQualityFilter`."
        " Both select text for language models and also discard whole articles, which counts as dropping every"
        " paragraph.\n\n"
        "Intervals are 95%, from resampling sites. That understates the uncertainty of a score with few"
        " errors, so `bench blind` reports a wider interval for Parasift's on-topic recall. That command also draws"
        " its own random resamples, so its interval for the same spam F1 differs slightly."
    )
    html = (
        "Mean word 4-gram scores per page. Strict F1 also counts headlines, standfirsts and captions that the ground"
        " truth omits as errors. trafilatura and Resiliparse exclude comments, and jusText gets each page's stop list. "
    ) + (
        "Parasift's output comes from cross-validation by site (`bench html --texts`). Its features were developed on"
        " three of the four folds, but some of its rules derive from errors in the remaining one. The text"
        " model, which helps on pages with little markup, was trained on these pages. The peers'"
        " developers may have tuned on some of these public pages."
        if held_out
        else "Parasift's model was trained on these pages, so its scores are optimistically biased; see `--held-out`."
    )
    speed = (
        "One Python process calls every system, pinned to one core together with Parasift's JVM. Each system repeats"
        f" its input at least four times and for 5 s. Parasift continues for {_JAVA_MEGABYTES} MB, so that its JIT"
        " compiler can finish; shorter runs on one core are several times slower. Speeds are the median of the later"
        " half of the passes, in MB of input. The first pass includes starting Java and loading models."
    )
    if fasttext:
        text += (
            "\n\n"
            f"fastText classifies each line on its own. It is trained on {fasttext.line_count:,} of the real labelled"
            " English lines that train Parasift, without the test set's sites and near-duplicates. Parasift also trains"
            " on web pages, other languages and synthetic text.\n\n"
            "fastText uses word bigrams, with punctuation split off"
            f" and digits replaced. Its other settings ({fasttext.model.settings}) and its thresholds are selected on"
            " random articles of the held-out training sites that select Parasift's threshold. Its first row aims to"
            f" keep {STORY_RECALL:.1%} of the story lines, as Parasift does, and its second maximizes spam F1."
        )
        speed += " fastText's times include preprocessing in Python, but not training or loading its model."
    return [
        table("Boilerplate in text", text, labels, "Spam F1", None),
        table("Web pages", html, grams, "F1", "Pages"),
        table("Speed on one core", speed, speeds, SPEED, "Input"),
    ]


def table(title: str, text: str, rows: list[Record], column: str, group: str | None) -> Record:
    def bar(row: Record) -> Record:
        value = row[column]
        cell: Record = value if isinstance(value, dict) else dict.fromkeys(("value", "low", "high"), value)
        shown = fixed(cell["value"], 1 if column == SPEED else 3)
        ours = row["System"].startswith(OURS)
        return {"group": row.get(group or "", ""), "label": row["System"], **cell, "text": shown, "highlighted": ours}

    chart = {"axis": f"{column}, higher is better", "bars": [bar(row) for row in rows]}
    return {"title": title, "text": text, "columns": list(rows[0]), "rows": rows, "chart": chart}


def finding(labels: list[Record], grams: list[Record], text_speed: list[Record], page_speed: list[Record]) -> str:
    """Compares Parasift, the first row, with the best other tool. Its scores on web pages count only if held out."""

    def versus(rows: list[Record], column: str) -> str:
        best = max(rows[1:], key=lambda row: row[column]["value"])
        ours, theirs = (fixed(row[column]["value"], 3) for row in (rows[0], best))
        return f"{ours}, and the best other tool's {theirs} ({best['System']})"

    def fastest(rows: list[Record]) -> str:
        return str(max(rows, key=lambda row: row[SPEED])["System"])

    sentences = [f"On text, Parasift's spam F1 is {versus(labels, 'Spam F1')}."]
    if held_out := [row for row in grams if row["Pages"].startswith("Not")]:
        sentences.append(f"On web pages, its F1 is {versus(held_out, 'F1')}.")
    sentences.append(f"The fastest tool on web pages is {fastest(page_speed)}, and on text {fastest(text_speed)}.")
    return " ".join(sentences)


def fixed(value: float, digits: int) -> str:
    """Rounds a half up, as Java does when it renders the tables."""
    return str(Decimal(str(value)).quantize(Decimal(10) ** -digits, ROUND_HALF_UP))


if __name__ == "__main__":
    main()
