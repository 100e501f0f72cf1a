"""Columns of pandas. CI repeats these tests, and others with pandas in their name, on pandas 2."""

import pandas
import pytest

import parasift
from samples import FOOTBALL, SCRAPED, TALKS, about

# The columns that have no index.
ARRAYS = {
    "values": lambda items: pandas.Series(items).values,
    "array": lambda items: pandas.Series(items).array,
    "string": lambda items: pandas.array(items, dtype="string"),
    "arrow": lambda items: pandas.array(items, dtype="string[pyarrow]"),
    "categorical": pandas.Categorical,
    "index": pandas.Index,
    "categorical index": pandas.CategoricalIndex,
}
TEXTS = [SCRAPED, None, FOOTBALL]
TITLES = ["War in Ukraine", None, "Football results"]


def backwards(items):
    """Returns a Series whose order would change if it were aligned with the positions."""
    return pandas.Series(items, index=range(len(items))[::-1])


@pytest.mark.parametrize("kind", ARRAYS)
def test_an_array_is_cleaned_like_a_list(kind):
    array = ARRAYS[kind]
    expected = parasift.clean_column(TEXTS, titles=TITLES)
    assert expected["text"] == [TALKS, None, ""]
    assert parasift.clean_column(array(TEXTS), titles=array(TITLES), sites=array(TITLES)) == expected
    assert parasift.clean_column(array(TEXTS), titles=backwards(TITLES), sites=backwards(TITLES)) == expected
    frame = parasift.clean_column(backwards(TEXTS), titles=array(TITLES))
    assert frame["topic_probability"][0] == expected["topic_probability"][2]


@pytest.mark.parametrize("kind", ARRAYS)
@pytest.mark.parametrize("function", [parasift.clean_many, parasift.classify_many])
def test_an_array_is_iterated_like_a_list(function, kind):
    array = ARRAYS[kind]
    assert list(function(array(TEXTS), titles=array(TITLES))) == list(function(TEXTS, titles=TITLES))


def test_templates_are_learned_from_an_array_and_a_series():
    texts = [f"{story}\nFollow us for more." for story in about("sport", "food", count=6)] + about("space", count=2)
    sites = ["a.example"] * 6 + ["b.example", "c.example"]
    rows = parasift.learn_templates(ARRAYS["string"](texts), backwards(sites)).rows
    assert [(row.site, row.line, row.articles) for row in rows] == [("a.example", "Follow us for more.", 6)]


def test_a_classifier_takes_arrays():
    texts, labels = about("sport") + about("food"), [7] * 8 + [3] * 8
    with parasift.TextClassifier(trainer="liblinear", recipe="words") as classifier:
        classifier.fit(pandas.Index(texts), pandas.Categorical(labels))
        for array in ARRAYS.values():
            assert classifier.predict(array(texts)).tolist() == labels
        assert classifier.score(pandas.Categorical(texts), pandas.array(labels), pandas.Index(labels)) == 1


def test_a_topic_is_trained_on_arrays(tmp_path):
    texts = about("food", "food", "food", count=6) + about("sport", "space", "sport", count=6)
    labels = pandas.array([True] * 6 + [False] * 6)
    model = parasift.train_topic(ARRAYS["string"](texts), labels, tmp_path / "food.psm", titles=pandas.Index(texts))
    with parasift.Cleaner(model=model) as cleaner:
        assert [cleaner.clean(text).topic == "off-topic" for text in (texts[0], texts[-1])] == [False, True]
