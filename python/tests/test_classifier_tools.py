"""What follows the first fit: errors, explanations, doubtful texts, thresholds and further features."""

import math
import pickle

import numpy
import pandas
import pytest
from sklearn.base import clone
from sklearn.model_selection import cross_val_score

import parasift
from parasift import TextClassifier
from samples import PROJECT, SUBJECTS, about

pytestmark = pytest.mark.usefixtures("temporary_folder")

# Numbers as labels show that no result has the names of the model file.
SPORT, FOOD, SPACE = 10, 2, 3
TEXTS = about("sport", count=16) + about("food", count=16) + about("space", count=16)
LABELS = [SPORT] * 16 + [FOOD] * 16 + [SPACE] * 16
WRONG_AT = 5
NEW = ["The referee gave the striker a penalty", "Fry the garlic and onion\nin butter", "A rocket is in orbit"]
BETWEEN = "The striker and the garlic"
TICKETS = pandas.read_csv(PROJECT / "docs/examples/tickets.csv")


def quick(**parameters):
    return TextClassifier(**{"trainer": "liblinear(cost=3)", "recipe": "words", **parameters})


@pytest.fixture(scope="module")
def single():
    with quick().fit(TEXTS, [*LABELS[:WRONG_AT], FOOD, *LABELS[WRONG_AT + 1 :]]) as classifier:
        yield classifier


@pytest.fixture(scope="module")
def multi():
    y = [[label] for label in LABELS] + [[SPORT, FOOD]] * 8
    y[WRONG_AT] = [SPACE]
    with quick().fit(TEXTS + about("sport", "food"), y) as classifier:
        yield classifier


@pytest.fixture(params=["single", "multi"])
def either(request):
    """Returns a copy of a classifier, and a function that gives labels the form that it was trained with."""
    with pickle.loads(pickle.dumps(request.getfixturevalue(request.param))) as classifier:
        yield classifier, list if request.param == "single" else lambda labels: [[label] for label in labels]


def test_the_wrong_label_leads_the_held_out_predictions(single, multi):
    assert single.held_out_[0][:3] == (WRONG_AT, FOOD, SPORT)
    assert multi.held_out_[0][:3] == (WRONG_AT, [SPACE], [SPORT])
    assert sorted(row.position for row in single.held_out_) == list(range(48))
    assert list(pandas.DataFrame(multi.held_out_)) == ["position", "label", "predicted", "probability"]
    assert pickle.loads(pickle.dumps(single)).held_out_ == single.held_out_
    assert not hasattr(clone(single), "held_out_")


def test_evaluate_puts_the_errors_first_and_keeps_the_positions(either):
    classifier, form = either
    with pytest.warns(parasift.ParasiftWarning, match="position 0"):
        rows = classifier.evaluate([None, *NEW], form([FOOD, SPORT, SPACE, SPACE]))
    assert rows[0][:3] == (2, *form([SPACE, FOOD]))
    assert numpy.ravel(rows[0].probability) == pytest.approx(classifier.predict_proba(NEW[1:2])[:, 0])
    assert sorted(row.position for row in rows) == [1, 2, 3]
    with pytest.raises(ValueError, match="y has 7 at position 1"):
        classifier.evaluate(NEW, form([SPORT, 7, SPACE]))


def test_explanations_name_the_words_of_the_text(either):
    classifier, _ = either
    predicted, blank = classifier.explain([NEW[2], " "])
    assert (list(predicted), blank) == ([SPACE], {})
    assert dict(predicted[SPACE])["word:rocket"] > 0
    [against] = classifier.explain([NEW[2]], FOOD)
    assert dict(against[FOOD])["word:rocket"] < 0
    sizes = [abs(contribution) for _, contribution in against[FOOD]]
    assert sizes == sorted(sizes, reverse=True)
    with pytest.raises(ValueError, match=r"the label is '2' \(expected one of \[2, 3, 10\]\)"):
        classifier.explain(NEW, "2")


def test_the_strongest_words_are_those_of_the_subject(either):
    words = either[0].strongest_words(2)
    assert list(words) == [FOOD, SPACE, SPORT]
    assert [word in SUBJECTS["space"] and effect > 0 for word, effect in words[SPACE]] == [True, True]


def test_the_most_doubtful_texts_are_new_and_distinct(either):
    pool = [NEW[2], None, BETWEEN, BETWEEN, TEXTS[WRONG_AT]]
    assert either[0].most_doubtful(iter(pool), 5) == [2, 0]
    assert either[0].most_doubtful([]) == []


def test_a_threshold_survives_pickle_save_and_clone(either, tmp_path):
    classifier, form = either
    assert list(classifier.predict(NEW[2:])) == form([SPACE])
    classifier.set_threshold(SPACE, 1).save(tmp_path / "model.psm")
    refitted = clone(classifier).fit(TEXTS, form(LABELS))
    assert all(SPACE not in numpy.ravel(row.predicted) for row in refitted.held_out_)
    for copy in pickle.loads(pickle.dumps(classifier)), TextClassifier.load(tmp_path / "model.psm"), refitted:
        with copy:
            assert copy.get_params()["thresholds"] == {SPACE: 1}
            assert SPACE not in numpy.ravel(copy.predict(NEW[2:]))


def test_a_tuned_threshold_reaches_the_recall(either):
    classifier, form = either
    texts = [f"{text} Day {day}." for day, text in enumerate(about("space", "food", "food") + about("sport", "sport"))]
    y = form([SPACE] * 8 + [SPORT] * 8)
    with pytest.raises(parasift.ProcessError, match="anyway"):
        classifier.tune_threshold(texts, y, SPACE, recall=0.99)
    assert classifier.thresholds is None
    result = classifier.tune_threshold(texts, y, SPACE, recall=0.99, anyway=True)
    assert (result["recall"], classifier.thresholds) == (1, {SPACE: result["threshold"]})
    assert all(SPACE in numpy.ravel(labels) for labels in classifier.predict(texts[:8]))
    with pytest.raises(ValueError, match="exactly one"):
        classifier.tune_threshold(texts, y, SPACE)


def test_stop_words_are_not_features():
    with quick(recipe="words orders=1; stop list=english words=rocket").fit(TEXTS, LABELS) as classifier:
        [terms] = classifier.explain(["The rocket is in orbit"])
    assert {name for name, _ in terms[SPACE]} == {"bias", "word:orbit"}


@pytest.mark.parametrize("y", [TICKETS["label"], [[label] for label in TICKETS["label"]]], ids=["single", "multi"])
def test_feature_columns_decide_between_equal_texts(y, tmp_path):
    new = {"body": ["The invoice is late"] * 3, "plan": ["enterprise", "free", None], "amount": [900, 0, math.nan]}
    quick(feature_columns=["plan", "amount"]).fit(TICKETS, y).save(tmp_path / "model.psm")
    with TextClassifier.load(tmp_path / "model.psm") as loaded:
        assert sorted(loaded.feature_columns) == ["amount", "plan"]
        assert numpy.ravel(loaded.predict(new)[:2]).tolist() == ["urgent", "normal"]
        assert dict(loaded.explain(new)[0]["urgent"])["column:plan=enterprise"] > 0
        assert loaded.most_doubtful(new, 1) == [2]
        assert len(loaded.evaluate(new, y[:3])) == 3
        with pytest.raises(ValueError, match=r"X is a list .* the feature columns"):
            loaded.predict(new["body"])


def test_feature_columns_work_in_model_selection():
    table = TICKETS.rename(columns={"plan": "article", "amount": "sure"})  # names that the command line reads too
    classifier = quick(feature_columns=["article", "sure"])
    assert cross_val_score(classifier, table, TICKETS["label"], cv=2, error_score="raise").min() > 0.7


@pytest.mark.parametrize(
    ("parameters", "X", "message"),
    [
        ({"feature_columns": ["plan"]}, {"text": ["a", "b"]}, "X has no column 'plan'"),
        ({"feature_columns": "plan"}, {"a": "ab", "b": "ab", "plan": "ab"}, "expected 'text', or only one"),
        ({"feature_columns": ["plan"]}, {"text": ["a", "b"], "plan": [1]}, "2 texts and 1 values in 'plan'"),
        ({"feature_columns": ["label"]}, {"text": ["a", "b"], "label": [1, 2]}, "feature_columns has 'label'"),
        ({"thresholds": {"c": 0.5}}, ["a", "b"], "thresholds has the label 'c'"),
    ],
)
def test_wrong_columns_and_labels_are_named(parameters, X, message):
    with pytest.raises(ValueError, match=message):
        TextClassifier(**parameters).fit(X, ["a", "b"])


def test_compare_finds_the_better_classifier(either):
    classifier, form = either
    texts, y = [f"{text} Again." for text in TEXTS], form(LABELS)
    with pickle.loads(pickle.dumps(classifier)).set_threshold(SPACE, 1) as worse:
        result = worse.compare(classifier, texts, y)
    assert result.conclusion.startswith("B is better than A")
    assert result.metric == ("macro F1" if form is list else "micro F1")
    assert 0 < result.interval[0] <= result.f1[1] - result.f1[0] <= result.interval[1]
    assert result.p_value < 0.05
    assert result.topic is None


def test_compare_reads_the_feature_columns_of_both():
    train, test = TICKETS[::2], TICKETS[1::2].assign(text=lambda rows: rows["text"] + " again")
    plain = quick().fit(train["text"], train["label"])
    with_columns = quick(feature_columns=["plan", "amount"]).fit(train, train["label"])
    without, with_them = plain.compare(with_columns, test, test["label"]).f1
    assert without < with_them


def test_compare_refuses_classifiers_of_different_tasks(single, multi):
    with pytest.raises(ValueError, match="only one of the classifiers assigns several labels"):
        single.compare(multi, NEW, [SPORT, FOOD, SPACE])
    with pytest.raises(ValueError, match="expected the same for both"):
        multi.compare(quick().fit(TEXTS, [[str(label)] for label in LABELS]), NEW, [[SPORT], [FOOD], [SPACE]])
    with pytest.raises(TypeError, match="other is a str"):
        single.compare("model.psm", NEW, [SPORT, FOOD, SPACE])


def test_training_texts_are_left_out_with_a_warning(either):
    classifier, form = either
    with pytest.warns(parasift.ParasiftWarning, match="training used 1 of the texts"):
        rows = classifier.evaluate([TEXTS[0], NEW[2]], form([SPORT, SPACE]))
    assert ([row.position for row in rows], rows.topic) == ([1], None)
