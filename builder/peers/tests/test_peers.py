import json
import subprocess
import sys

import pytest

import peers
from scores import estimate, gram_scores
from systems import for_articles

STORY = [
    "Russia and Ukraine exchanged 200 prisoners of war on Friday after talks in Istanbul, both governments said.",
    "The swap was mediated by Turkey, whose foreign minister urged the two sides to agree on a ceasefire.[1]",
    "NATO allies will discuss further military aid and new sanctions against Moscow at a summit next week.",
]


def test_gram_scores_count_shared_runs_of_four_words():
    assert gram_scores("a b c d e", "A b, c d x y z", []) == pytest.approx((1 / 3, 1 / 4, 1 / 2))
    assert gram_scores("a b c d e", "The headline\na b c d e", ["the headline", "b c"]) == (1, 1, 1)
    assert gram_scores("東京大学", "東 京 大 学", []) == (1, 1, 1)
    assert gram_scores("a b c d", "", []) == (0, 0, 0)


def test_intervals_resample_whole_sites():
    assert estimate([("a", 1, 1)] * 50 + [("b", 0, 1)] * 50) == {"value": 0.5, "low": 0, "high": 1}


@pytest.mark.parametrize("fasttext", [False, pytest.param(True, marks=pytest.mark.needs_fasttext)])
def test_a_run_scores_every_system_and_the_held_out_output(tmp_path, fasttext):
    html = "<html><body><article>" + "".join(f"<p>{line}</p>" for line in STORY) + "</article></body></html>"
    page = {"id": "p", "site": "d", "language": "en", "html": html, "body": " ".join(STORY), "origin": "x/y"}
    article = {"id": "a", "title": "Talks", "text": "\n\n".join([*STORY, " Subscribe to our newsletter", "Unsure"])}
    labels = [*["on-topic,yes"] * 3, "spam,yes", "on-topic,no"]
    files = {
        "pages": json.dumps(page),
        "articles": json.dumps(article),
        "labels": "\n".join(["article,paragraph,label,sure,site", *(f"a,{n},{x},s" for n, x in enumerate(labels))]),
        "training": "\n".join(
            json.dumps({"site": "t", "text": text, "spam": text not in STORY, "heldOut": n % 2 == 0, "drawn": True})
            for n in range(100)
            for text in [*STORY, "Subscribe to our newsletter"]
        ),
        "held-out": json.dumps({"id": "p", "text": ""}),
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text)

    arguments = ["pages", "articles", "labels", "report", "--held-out=held-out", "--quick"]
    if fasttext:
        arguments.append("--training=training")
    subprocess.run([sys.executable, peers.__file__, *arguments], cwd=tmp_path, check=True)

    text, pages, speed = (table["rows"] for table in json.loads((tmp_path / "report").read_text())["tables"])
    # fastText keeps the citation that C4 deletes.
    trained = [("fastText", 1, 0), ("fastText, best-F1 threshold", 1, 0)] if fasttext else []
    assert [(row["System"], row["Spam F1"]["value"], row["Articles emptied"]) for row in text] == [
        ("Parasift", 1, 0),
        *trained,
        ("C4, line rules only", 1, 0),
        ("C4", 0.4, 1),  # it requires five sentences
        ("FineWeb", 0.4, 1),
    ]
    assert [(row["System"], row["F1"]["value"]) for row in pages[:3]] == [
        ("Parasift", 0),
        ("trafilatura", 1),
        ("Resiliparse", 1),
    ]
    by_source = [row["System"] for row in pages if row["Pages"] == "From x/y (1)"]
    assert by_source == ["Parasift", "trafilatura", "Resiliparse", "jusText"]
    assert [row["Passes"] for row in speed] == [1] * (8 + len(trained))


def test_fasttext_is_skipped_without_training_lines():
    assert list(for_articles(None, None)) == ["Parasift", "C4, line rules only", "C4", "FineWeb"]


def test_chart_labels_are_rounded_like_the_table():
    table = peers.table("Speed", "", [{"System": "Parasift", "MB/s": 4.35}], "MB/s", None)
    assert table["chart"]["bars"][0]["text"] == "4.4"


@pytest.mark.parametrize(("pages", "held_out"), [("Not used for development (1)", True), ("All (1)", False)])
def test_the_finding_omits_training_scores(pages, held_out):
    def rows(column, ours, theirs):
        return [
            {"Pages": pages, "System": "Parasift", column: ours},
            {"Pages": pages, "System": "other", column: theirs},
        ]

    labels, grams = rows("Spam F1", {"value": 0.9}, {"value": 0.8}), rows("F1", {"value": 0.6}, {"value": 0.7})
    finding = peers.finding(labels, grams, rows("MB/s", 2, 1), rows("MB/s", 1, 2))
    assert finding.startswith("On text, Parasift's spam F1 is 0.900, and the best other tool's 0.800 (other).")
    assert ("its F1 is 0.600, and the best other tool's 0.700 (other)" in finding) == held_out
    assert finding.endswith("on web pages is other, and on text Parasift.")
