"""Labels on whole articles test and tune the topic filter."""

import pickle

import pandas
import pytest

import parasift
from parasift import TextClassifier
from samples import PAGE, PROJECT

pytestmark = pytest.mark.usefixtures("temporary_folder")

ARTICLES = pandas.read_csv(PROJECT / "docs/examples/relevance.csv")
X, Y, TITLES = ARTICLES["text"], ARTICLES["label"], ARTICLES["title"]


@pytest.fixture(scope="module")
def built_in():
    return TextClassifier.load("built-in")


def cleaned_labels(**options):
    with parasift.Cleaner(any_topic=False, **options) as cleaner:
        return ["on-topic" if result.text else "off-topic" for result in cleaner.clean_many(X, titles=TITLES)]


def test_evaluate_counts_what_cleaning_does(built_in):
    result = built_in.evaluate(X, Y, titles=TITLES)
    assert [row[:3] for row in result[:2]] == [(0, "off-topic", "on-topic"), (1, "on-topic", "off-topic")]
    assert [row.predicted for row in sorted(result)] == cleaned_labels()
    counts = result.topic
    assert (counts.relevant, counts.lost, counts.others, counts.kept) == (2, 1, 2, 1)
    assert [counts.by_threshold[threshold] for threshold in (0.01, counts.threshold, 0.9)] == [(0, 2), (1, 1), (1, 0)]
    assert pickle.loads(pickle.dumps(result)).topic == counts
    assert sorted(built_in.evaluate(X, Y)) != sorted(result)  # the titles count


def test_compare_counts_for_both_filters(built_in, tmp_path):
    corrected = TextClassifier.load(parasift.correct_topic(X, Y, tmp_path / "corrected.psm", titles=TITLES))
    result = built_in.compare(corrected, X, Y, titles=TITLES)
    assert [(counts.lost, counts.kept) for counts in result.topic] == [(1, 1), (0, 0)]
    assert result.conclusion.startswith("Undecided: B was trained on")
    with pytest.warns(parasift.ParasiftWarning, match="optimistically biased"):
        corrected.evaluate(X, Y, titles=TITLES)


@pytest.mark.parametrize("label", ["on-topic", "off-topic"])
def test_a_tuned_filter_reaches_the_recall_when_cleaning(built_in, label, tmp_path):
    tuned = pickle.loads(pickle.dumps(built_in))
    result = tuned.tune_threshold(X, Y, label, recall=0.95, titles=TITLES, anyway=True)
    assert result["topic"].by_threshold[result["threshold"]] == ((0, 1) if label == "on-topic" else (1, 0))
    tuned.save(tmp_path / "tuned.psm")
    pairs = zip(Y, cleaned_labels(model=tmp_path / "tuned.psm"), strict=True)
    assert [predicted for actual, predicted in pairs if actual == label] == [label, label]


def test_a_copy_of_the_built_in_model_reads_markup(built_in, tmp_path):
    built_in.save(tmp_path / "copy.psm")
    with parasift.Cleaner(model=tmp_path / "copy.psm") as copy, parasift.Cleaner() as original:
        assert copy.classify(PAGE, html=True) == original.classify(PAGE, html=True)


def test_titles_require_labels_on_whole_articles(built_in):
    with pytest.raises(ValueError, match="titles apply only to whole articles"):
        built_in.evaluate(X, ["on-topic", "spam"] * 2, titles=TITLES)
    with pytest.raises(ValueError, match="titles"):
        built_in.evaluate(X, Y, titles=["One"])


def test_a_classifier_may_have_these_labels_as_its_own():
    classifier = TextClassifier(recipe="words").fit(X, Y)
    assert classifier.evaluate([f"{text} More." for text in X], Y).topic is None
