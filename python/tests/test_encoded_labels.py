"""Parts of scikit-learn replace the labels with 0, 1, ... before they call fit."""

import numpy
import pytest
from sklearn.base import clone
from sklearn.ensemble import VotingClassifier
from sklearn.model_selection import cross_val_predict
from sklearn.multiclass import OneVsRestClassifier

import parasift
from parasift import TextClassifier
from samples import PROMO, TALKS, about

pytestmark = pytest.mark.usefixtures("temporary_folder")

TEXTS = [*TALKS.splitlines(), PROMO, "Share this article", "Follow us on social media"]


def labels(story):
    return [story] * 3 + ["spam"] * 3


@pytest.mark.parametrize("story", ["on-topic", "story"], ids=["spam is 1", "spam is 0"])
def test_drop_label_fine_tunes_in_an_ensemble_as_it_does_alone(story):
    with TextClassifier(drop_label="spam") as alone:
        voting = VotingClassifier([("text", alone)], voting="soft").fit(TEXTS, labels(story))
        expected = alone.fit(TEXTS, labels(story)).predict_proba(TEXTS)
        assert voting.predict_proba(TEXTS) == pytest.approx(expected, abs=0.01)
        assert "fine-tun" in voting.estimators_[0].summary_


def test_cross_val_predict_gives_probabilities_with_drop_label():
    folds = [([0, 1, 3, 4], [2, 5]), ([1, 2, 4, 5], [0, 1, 3, 4])]
    y = numpy.array(labels("on-topic"))
    probabilities = cross_val_predict(TextClassifier(drop_label="spam"), TEXTS, y, cv=folds, method="predict_proba")
    assert probabilities.argmax(axis=1).tolist() == [0, 0, 0, 1, 1, 1]


def test_an_ensemble_warns_if_it_hides_the_labels_that_select_fine_tuning():
    with pytest.warns(parasift.ParasiftWarning, match="trained from scratch.*pass drop_label"):
        VotingClassifier([("text", TextClassifier())]).fit(TEXTS, labels("on-topic"))


def test_other_labels_need_no_option_in_an_ensemble():
    texts, y = about("sport") + about("food"), ["a", "b"] * 8
    assert VotingClassifier([("text", TextClassifier())]).fit(texts, y).classes_.tolist() == ["a", "b"]


def test_a_drop_label_that_the_texts_do_not_show_is_refused():
    voting = VotingClassifier([("text", TextClassifier(drop_label="b"))])
    with pytest.raises(ValueError, match="expected the position of 'b' among the sorted labels"):
        voting.fit(TEXTS, ["a", "b", "c"] * 2)


def test_drop_label_fine_tunes_in_any_estimator_that_encodes_labels():
    wrapper = OneVsRestClassifier(TextClassifier(drop_label="spam")).fit(TEXTS, labels("on-topic"))
    assert "fine-tun" in wrapper.estimators_[0].summary_


def test_the_callers_own_numbers_are_not_taken_for_encoded_labels():
    y = [0, 0, 0, 1, 1, 1]
    classifier = TextClassifier(drop_label="spam")
    for estimator, given in (classifier, numpy.array(y)), (clone(classifier), y):
        with pytest.raises(ValueError, match=r"drop_label is 'spam' \(expected one of"):
            estimator.fit(TEXTS, given)
