"""What training, and the model that it gives, refuse to do unasked."""

import csv
from pathlib import Path

import pytest

import parasift
from parasift import TextClassifier
from samples import TALKS

pytestmark = pytest.mark.usefixtures("temporary_folder")

TABLE = Path(__file__).parents[2] / "docs/examples/paragraphs.csv"


def labelled(story: str, spam: str) -> tuple[list[str], list[str]]:
    with TABLE.open(encoding="utf-8", newline="") as file:
        rows = list(csv.DictReader(file))
    return [row["text"] for row in rows], [spam if row["label"] == "spam" else story for row in rows]


def test_reversed_labels_give_no_model_unasked():
    texts, labels = labelled(story="spam", spam="on-topic")
    with pytest.raises(parasift.ProcessError, match="the labels seem reversed"):
        TextClassifier().fit(texts, labels)
    with TextClassifier(anyway=True).fit(texts, labels) as classifier:
        assert "the labels seem reversed" in classifier.summary_


def test_a_model_of_single_texts_cleans_only_if_the_label_is_named(tmp_path):
    model = tmp_path / "ham.psm"
    with TextClassifier(trainer="logistic").fit(*labelled(story="ham", spam="spam")) as classifier:
        classifier.save(model)
    with parasift.Cleaner(model=model) as cleaner, pytest.raises(parasift.ParasiftError, match="has seen no article"):
        cleaner.clean(TALKS)
    with parasift.Cleaner(model=model, drop_label="spam") as cleaner:
        assert cleaner.clean(TALKS).text
