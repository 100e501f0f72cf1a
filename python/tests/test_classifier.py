import enum
import gc
import json
import multiprocessing
import pathlib
import pickle
import signal
import subprocess
import sys

import numpy
import pandas
import pytest
import scipy.sparse
import sklearn.exceptions
from sklearn.base import clone, is_classifier
from sklearn.compose import ColumnTransformer
from sklearn.metrics import accuracy_score
from sklearn.model_selection import GridSearchCV, cross_val_score
from sklearn.pipeline import Pipeline
from sklearn.utils.validation import check_is_fitted

import parasift
from parasift import TextClassifier, _arrays, _labels, _training
from samples import PROMO, SUBJECTS, TALKS, about, command_line

pytestmark = pytest.mark.usefixtures("temporary_folder")

TEXTS = about("sport") + about("food") + about("space")
LABELS = ["sport"] * 8 + ["food"] * 8 + ["space"] * 8
NEW = ["The referee gave the striker a penalty", "Fry the garlic and onion\nin butter", "A rocket is in orbit"]

MIXED = TEXTS + about("sport", "food") + [f"Nothing happened on day {day}." for day in range(8)]
LABEL_LISTS = [[label] for label in LABELS] + [["sport", "food"]] * 8 + [[]] * 8
INDICATOR = [[int(subject in labels) for subject in SUBJECTS] for labels in LABEL_LISTS]
NEW_MIXED = [MIXED[0], MIXED[24], MIXED[32]]


def quick():
    """Returns a classifier that skips the selection of a trainer."""
    return TextClassifier(trainer="liblinear(cost=30)", recipe="words")


def relabelled(*labels):
    return [label for label in labels for _ in range(8)]


def popen(classifier):
    return classifier._fitted.process._jvm.popen


@pytest.fixture(scope="module")
def fitted():
    with TextClassifier().fit(TEXTS, LABELS) as classifier:
        yield classifier


@pytest.mark.parametrize(("texts", "labels"), [(TEXTS, LABELS), (MIXED, LABEL_LISTS)])
def test_a_large_call_gets_the_same_labels_without_all_probabilities(monkeypatch, texts, labels):
    with quick().fit(texts, labels) as classifier:
        expected = list(classifier.predict([*texts, None]))
        monkeypatch.setattr("parasift._fitted._MANY_PROBABILITIES", 1)
        assert list(classifier.predict([*texts, None])) == expected
        process = classifier._fitted.label_process._jvm.popen
        assert "--all-probabilities" not in process.args
    assert process.poll() is not None


def test_it_predicts_one_label_per_text(fitted):
    assert fitted.classes_.tolist() == ["food", "space", "sport"]
    assert fitted.predict(NEW).tolist() == ["sport", "food", "space"]
    probabilities = fitted.predict_proba(pandas.Series(NEW))
    assert probabilities.argmax(axis=1).tolist() == [2, 0, 1]
    assert probabilities.sum(axis=1) == pytest.approx(1, abs=1e-12)
    assert "accuracy" in fitted.summary_ and "model.psm" not in fitted.summary_


def test_blank_and_missing_texts_keep_their_rows(fitted):
    probabilities = fitted.predict_proba(["", None, NEW[0], " \n"])
    assert probabilities[0].tolist() == probabilities[1].tolist() == probabilities[3].tolist() == [1 / 3] * 3
    assert fitted.predict(["", None, NEW[0], " \n"]).tolist() == ["", "", "sport", ""]
    assert accuracy_score(["food", "sport"], fitted.predict(["", NEW[0]])) == 0.5
    assert fitted.score(["", NEW[0]], ["food", "sport"]) == 0.5
    assert probabilities[2].argmax() == 2
    assert (fitted.predict([]).shape, fitted.predict_proba([]).shape) == ((0,), (0, 3))


def test_a_blank_text_gets_none_among_numbers():
    with TextClassifier(recipe="words").fit(TEXTS, [0] * 8 + [1] * 16) as classifier:
        assert classifier.predict(["", TEXTS[0]]).tolist() == [None, 0]


def test_score_is_the_weighted_accuracy(fitted):
    assert fitted.score(NEW, ["sport", "food", "other"]) == pytest.approx(2 / 3)
    assert fitted.score(NEW, ["sport", "food", "other"], sample_weight=[1, 1, 2]) == 0.5


def test_the_model_file_is_that_of_the_command_line(fitted, tmp_path):
    records = "".join(json.dumps({"text": a, "label": b}) + "\n" for a, b in zip(TEXTS, LABELS, strict=True))
    command_line("train", "-", "-o", tmp_path / "java.psm", stdin=records)
    with TextClassifier.load(tmp_path / "java.psm") as loaded:
        assert loaded.classes_.tolist() == fitted.classes_.tolist()
        assert loaded.predict_proba(NEW).tolist() == fitted.predict_proba(NEW).tolist()
    fitted.save(tmp_path / "模型.psm")
    answer = command_line("predict", "-", "--to=jsonl", "-m", tmp_path / "模型.psm", stdin=records).splitlines()[0]
    assert json.loads(answer)["parasift"]["probability"] == fitted.predict_proba(TEXTS[:1]).max()


@pytest.mark.parametrize(
    ("options", "labels"),
    [
        ({}, ["Zoo", "été", "Zoo", "rare"]),
        ({}, [["b", "Z"], ["b"], [], ["rare"]]),
        ({"drop_label": "a", "anyway": True}, ["z", "z", "a", "a"]),
    ],
    ids=["from scratch", "multi-label", "fine-tuned"],
)
def test_fit_knows_the_labels_of_its_model_file(options, labels, tmp_path):
    texts = ["Troops crossed the border", "The talks resumed in Geneva", PROMO, "Share this article"]
    fitted = TextClassifier(**options).fit(texts, labels)._fitted
    (tmp_path / "model.psm").write_bytes(fitted.content)
    assert list(fitted.model_labels) == _training.Model.read(tmp_path / "model.psm").labels


def test_drop_label_gives_a_cleaner_with_the_callers_classes(tmp_path):
    story = TALKS.splitlines()
    spam = [PROMO, "Share this article", "Follow us on social media"]
    with TextClassifier(drop_label=0).fit(story + spam, [1] * len(story) + [0] * len(spam)) as classifier:
        assert classifier.predict([story[0], PROMO]).tolist() == [1, 0]
        classifier.save(tmp_path / "cleaner.psm")
    assert _training.Model.read(tmp_path / "cleaner.psm").labels == ["0", "1"]
    with parasift.Cleaner(model=tmp_path / "cleaner.psm") as cleaner:
        assert cleaner.clean(TALKS + "\n" + PROMO).text.split() == TALKS.split()
    with pytest.raises(ValueError, match="drop_label is 'junk'"):
        TextClassifier(drop_label="junk").fit(TEXTS, LABELS)


def test_a_pickle_contains_the_model_and_needs_no_other_library(fitted):
    script = """import pathlib
import pickle, sys
assert pickle.load(sys.stdin.buffer).predict(["rocket in orbit"])[0] == "space"
assert "sklearn" not in sys.modules"""
    done = subprocess.run([sys.executable, "-X", "dev", "-c", script], input=pickle.dumps(fitted), capture_output=True)
    assert (done.returncode, done.stderr) == (0, b"")
    assert len(pickle.dumps(fitted)) < 2 * len(fitted._fitted.content)


def test_without_numpy_the_results_are_lists(monkeypatch):
    monkeypatch.setitem(sys.modules, "numpy", None)
    with quick().fit(TEXTS, relabelled(7, 3, 5)) as classifier:
        assert (classifier.classes_, classifier.predict(NEW)) == ([3, 5, 7], [7, 3, 5])
        assert type(classifier.predict_proba(NEW)[0]) is list
        assert classifier.score(NEW, [7, 3, 5]) == 1


def test_parameters_follow_the_conventions():
    classifier = TextClassifier(trainer=["logistic", "naive-bayes"])
    assert is_classifier(classifier)
    assert classifier.set_params(seed=3) is classifier
    assert clone(classifier).get_params() == classifier.get_params()
    assert repr(classifier) == "TextClassifier(trainer=['logistic', 'naive-bayes'], seed=3)"
    with pytest.raises(ValueError, match="unknown parameter 'cost'"):
        classifier.set_params(cost=1)


def test_an_unfitted_classifier_raises_the_error_of_scikit_learn(fitted):
    check_is_fitted(fitted)
    unfitted = clone(fitted)
    assert not hasattr(unfitted, "classes_")
    with pytest.raises(sklearn.exceptions.NotFittedError):
        check_is_fitted(unfitted)
    with pytest.raises(sklearn.exceptions.NotFittedError) as raised:
        unfitted.predict(NEW)
    assert isinstance(pickle.loads(pickle.dumps(raised.value)), parasift.NotFittedError)


def test_cross_val_score_with_probabilities():
    labels = numpy.array(relabelled(True, False, False))
    scores = cross_val_score(quick(), TEXTS, labels, cv=2, scoring="roc_auc", error_score="raise")
    assert scores.tolist() == [1, 1]


def test_grid_search_over_a_pipeline():
    table = pandas.DataFrame({"text": TEXTS, "year": 2020})
    pipeline = Pipeline([("columns", ColumnTransformer([("text", "passthrough", ["text"])])), ("model", quick())])
    search = GridSearchCV(pipeline, {"model__compact": [1, None]}, cv=2, error_score="raise").fit(table, LABELS)
    assert search.best_params_ == {"model__compact": None}
    assert search.predict(pandas.DataFrame({"text": NEW, "year": 2021})).tolist() == ["sport", "food", "space"]


@pytest.fixture
def routing():
    with sklearn.config_context(enable_metadata_routing=True):
        yield


@pytest.mark.usefixtures("routing")
def test_metadata_routing_passes_weights_only_on_request(fitted):
    classifier = pickle.loads(pickle.dumps(fitted))
    pipeline, y, weights = Pipeline([("model", classifier)]), ["sport", "food", "other"], [1, 1, 2]
    assert pipeline.score(NEW, y) == pytest.approx(2 / 3)
    with pytest.raises(sklearn.exceptions.UnsetMetadataPassedError, match=r"TextClassifier\.set_score_request"):
        pipeline.score(NEW, y, sample_weight=weights)
    classifier.set_score_request(sample_weight=True)
    assert pipeline.score(NEW, y, sample_weight=weights) == 0.5
    classifier.set_score_request(sample_weight="importance")
    assert clone(pipeline).get_metadata_routing().consumes("score", ["importance", "sample_weight"]) == {"importance"}


@pytest.mark.usefixtures("routing")
def test_metadata_routing_reaches_the_clones_in_model_selection():
    texts, y = TEXTS + NEW, [*LABELS, "sport", "food", "food"]
    weights = {"sample_weight": numpy.array([1] * 26 + [2])}
    options = {"cv": [(numpy.arange(24), numpy.arange(24, 27))], "error_score": "raise"}
    classifier = quick().set_score_request(sample_weight=True)
    assert cross_val_score(classifier, texts, y, params=weights, **options).tolist() == [0.5]
    search = GridSearchCV(Pipeline([("model", classifier)]), {"model__seed": [2]}, refit=False, **options)
    assert search.fit(texts, y, **weights).best_score_ == 0.5


class Section(enum.IntEnum):
    SPORT = 1


@pytest.mark.parametrize(
    "labels", [[3, 1], [True, False], [0.5, 1.0], [("a", 1), ("b", 2)], [Section.SPORT], [2**63 + 1, -1], ["a\0", 1]]
)
def test_label_arrays_keep_values_and_types(labels):
    assert list(map(repr, _arrays.labels(labels).tolist())) == list(map(repr, labels))


@pytest.mark.parametrize("labels", [(1, "1", ("a", 2)), ("Sport", "sport", ""), ("a", "b", "a;b")])
@pytest.mark.filterwarnings("ignore:.a;b. counts as one class")
def test_labels_that_the_command_line_would_alter_stay_apart(labels, tmp_path):
    with quick().fit(TEXTS, relabelled(*labels)) as classifier:
        assert classifier.predict(NEW).tolist() == list(labels)
        with pytest.warns(parasift.ParasiftWarning, match="stores .* as '.* 1'"):
            classifier.save(tmp_path / "model.psm")


def test_string_labels_are_stored_under_their_own_names(tmp_path):
    labels = ["NA", "Sci/Tech; other", "खेल"]
    quick().fit(TEXTS, relabelled(*labels)).save(tmp_path / "model.psm")
    with TextClassifier.load(tmp_path / "model.psm") as loaded:
        assert loaded.predict(NEW).tolist() == labels


def test_a_label_that_the_command_line_respells_comes_back():
    with quick().fit(TEXTS, relabelled("Spam", "Ham", "Ham")) as classifier:
        assert classifier.predict(NEW).tolist() == ["Spam", "Ham", "Ham"]


def test_skipped_texts_and_lost_labels_are_reported():
    with pytest.warns(parasift.ParasiftWarning) as issued:
        classifier = quick().fit([*TEXTS, " ", None], [*LABELS, "sport", "void"])
    skipped, lost = (str(warning.message) for warning in issued)
    assert "position 24, position 25" in skipped
    assert "['void']" in lost
    assert classifier.predict_proba(NEW)[:, classifier.classes_.tolist().index("void")].tolist() == [0, 0, 0]


def test_lists_of_labels_give_lists(tmp_path):
    with quick().fit(MIXED, LABEL_LISTS) as classifier:
        assert classifier.predict(NEW_MIXED) == [["sport"], ["food", "sport"], []]
        assert classifier.score(NEW_MIXED, [{"sport"}, {"sport"}, set()]) == pytest.approx(2 / 3)
        classifier.save(tmp_path / "model.psm")
        with TextClassifier.load(tmp_path / "model.psm") as loaded:
            assert loaded.predict(NEW_MIXED) == classifier.predict(NEW_MIXED)
            assert loaded.score(NEW_MIXED, numpy.array([[0, 0, 1], [1, 0, 1], [0, 0, 0]])) == 1


def test_odd_labels_in_lists_stay_apart():
    names = {"sport": "a;b", "food": "NA", "space": "na"}
    with quick().fit(MIXED, [[names[label] for label in labels] for labels in LABEL_LISTS]) as classifier:
        assert classifier.predict([*NEW_MIXED, MIXED[16]]) == [["a;b"], ["NA", "a;b"], [], ["na"]]


def test_a_matrix_gives_a_matrix_with_all_its_columns():
    y = pandas.DataFrame(INDICATOR, columns=list(SUBJECTS)).assign(unused=0)
    with quick().fit(MIXED, y) as classifier:
        assert classifier.classes_.tolist() == ["sport", "food", "space", "unused"]
        assert classifier.predict(NEW_MIXED).tolist() == [[1, 0, 0, 0], [1, 1, 0, 0], [0, 0, 0, 0]]
        probabilities = classifier.predict_proba(NEW_MIXED)
        assert probabilities[1, :2].min() > probabilities[1, 2] > probabilities[1, 3] == 0
        assert classifier.score(MIXED, y) == classifier.score(MIXED, y[y.columns[::-1]]) == 1


def test_cross_val_score_with_several_labels():
    folds = [(numpy.arange(0, 40, 2), numpy.arange(1, 40, 2))]
    [score] = cross_val_score(quick(), MIXED, numpy.array(INDICATOR), cv=folds, scoring="f1_micro", error_score="raise")
    assert score > 0.8


@pytest.mark.parametrize(
    ("y", "form", "classes", "rows"),
    [
        (numpy.array([["b"], ["a"]]), "single", ["a", "b"], [[1], [0]]),
        ([(0, 1), (1, 0)], "single", [(0, 1), (1, 0)], [[0], [1]]),
        ([[0], [1]], "lists", [0, 1], [[0], [1]]),
        ([[0, 2], [1, 2]], "lists", [0, 1, 2], [[0, 2], [1, 2]]),
        ([{0, 1}, {0, 1}], "lists", [0, 1], [[0, 1], [0, 1]]),
        (pandas.Series([numpy.array(["b", "a", "b"]), []]), "lists", ["a", "b"], [[0, 1], []]),
        ([[0, 1], [1, 1]], "indicator", [0, 1], [[1], [0, 1]]),
        (numpy.array([[False, True], [False, False]]), "indicator", [0, 1], [[1], []]),
        (scipy.sparse.csr_array([[0, 1], [1, 1]]), "indicator", [0, 1], [[1], [0, 1]]),
    ],
)
def test_the_form_of_the_labels_is_recognized(y, form, classes, rows):
    assert _labels.read(y) == _labels.Targets(form, classes, rows)


@pytest.mark.parametrize(
    ("texts", "y", "error", "message"),
    [
        ("ab", ["a", "b"], TypeError, "X is a str"),
        (numpy.array([["a", "b"]]), ["a"], ValueError, "X has 2 columns"),
        (["a", 7], ["a", "b"], parasift.RecordError, "position 1: the text is of type int"),
        (["a", "b"], ["a"], ValueError, "2 texts and y has 1"),
        ([], [], ValueError, "0 texts"),
        (["a", "b"], ["a", "a"], ValueError, "at least two"),
        (["a", "b"], ["a", None], ValueError, "missing label at position 1"),
        (["a", "b"], numpy.array([1, "nan"], dtype="float32"), ValueError, "missing label at position 1"),
        (["a", "b"], [["a"], "b"], ValueError, "'b' at position 1"),
        (["a", "b"], numpy.array([[0, 2], [1, 0]]), ValueError, "other than 0 and 1"),
    ],
)
def test_wrong_data_is_named(texts, y, error, message):
    with pytest.raises(error, match=message):
        TextClassifier().fit(texts, y)


def test_rejected_parameters_and_files_give_the_message_of_the_process(tmp_path):
    with pytest.raises(parasift.ProcessError, match="perceptron"):
        TextClassifier(trainer="perceptron").fit(TEXTS, LABELS)
    (tmp_path / "broken.psm").write_text("text")
    with pytest.raises(parasift.ProcessError, match=r"broken\.psm"):
        TextClassifier.load(tmp_path / "broken.psm")


def test_the_process_ends_on_close_on_refit_and_on_garbage_collection(fitted):
    classifier = pickle.loads(pickle.dumps(fitted))
    for end in classifier.close, lambda: classifier.set_params(trainer="naive-bayes").fit(TEXTS, LABELS):
        classifier.predict(NEW)
        process = popen(classifier)
        end()
        assert process.returncode == -signal.SIGKILL
    classifier.predict(NEW)
    process = popen(classifier)
    classifier = end = None
    gc.collect()
    assert process.returncode == -signal.SIGKILL


def test_an_interrupted_fit_leaves_no_process_or_file_behind(monkeypatch):
    processes = []
    communicate = subprocess.Popen.communicate

    def interrupt(process, stdin, **options):
        if "-jar" not in process.args:  # it only chooses the JVM's options
            return communicate(process, stdin, **options)
        processes.append(process)
        raise KeyboardInterrupt

    monkeypatch.setattr(subprocess.Popen, "communicate", interrupt)
    with pytest.raises(KeyboardInterrupt):
        quick().fit(TEXTS, LABELS)
    assert [process.returncode for process in processes] == [-signal.SIGKILL]


def test_only_the_most_recently_used_classifiers_keep_a_process(fitted, monkeypatch):
    monkeypatch.setattr(parasift._process, "_MAX_RUNNING_MODELS", 2)
    first, second, third = (pickle.loads(pickle.dumps(fitted)) for _ in range(3))
    processes = []
    for classifier in first, second, first, third:
        classifier.predict(NEW)
        processes.append(popen(classifier))
    assert [process.returncode for process in processes] == [None, -signal.SIGKILL, None, None]


@pytest.mark.filterwarnings("ignore:.*multi-threaded:DeprecationWarning")
def test_a_forked_worker_leaves_no_file_behind(fitted):
    child = multiprocessing.get_context("fork").Process(target=fitted.predict, args=[NEW])
    child.start()
    child.join()
    assert child.exitcode == 0


def test_train_topic_gives_a_model_for_cleaning(tmp_path):
    articles = about("food", "food", "food", count=10) + about("sport", "space", "sport", count=10)
    topic = parasift.train_topic(articles, ["food"] * 10 + ["other"] * 10, tmp_path / "own.psm", topic="food")
    assert topic.summary.startswith("topic     food\n")
    story = "The chef said that the sauce of garlic and onion was the best part of the dinner in the new kitchen.\n"
    with parasift.Cleaner(model=topic) as cleaner:
        assert cleaner.clean(story + articles[0] + "\n" + PROMO).text == story + articles[0] + "\n"
        assert cleaner.clean(articles[-1]).topic == "off-topic"
    flags = numpy.arange(20) < 10
    assert parasift.train_topic(articles, flags, tmp_path / "food.psm").path.read_bytes() == topic.path.read_bytes()


def test_correct_topic_follows_its_labels_and_counts_errors(tmp_path):
    war = (
        "The European Union imposed new sanctions on Russia on Monday, after its troops had crossed the border.\n"
        "Foreign ministers said that the embargo would remain until Moscow agreed to a ceasefire in Ukraine."
    )
    sport = (
        "The striker scored twice in the second half as United beat City 3-1 in the league on Saturday.\n"
        "The coach praised his goalkeeper, who saved a penalty in the last minute of the match."
    )
    first = parasift.correct_topic([war], numpy.array([False]), tmp_path / "first.psm")
    assert (first.relevant, first.others, first.kept_before) == (0, 1, 1)
    second = parasift.correct_topic([sport], ["on-topic"], tmp_path / "second.psm", titles=["Derby"], model=first)
    assert "relevant articles lost in cross-validation: 1 of 1 before" in second.summary
    with parasift.Cleaner(model=second, any_topic=False) as cleaner:
        assert [cleaner.clean(text).topic for text in (war, sport)] == ["off-topic", "on-topic"]
    with pytest.raises(ValueError, match="'spam' at position 0"):
        parasift.correct_topic([war], ["spam"], tmp_path / "third.psm")


def test_train_topic_refuses_an_old_tree_model(tmp_path):
    trees = pathlib.Path(__file__).parents[2] / "cli/src/test/resources/release-0.1.0/models/trees.psm"
    with pytest.raises(parasift.ProcessError, match=r"an old tree model .* from the built-in model"):
        parasift.train_topic(TEXTS, LABELS, tmp_path / "own.psm", topic="food", model=trees)


def test_train_topic_requires_the_label_of_the_topic(tmp_path):
    with pytest.raises(ValueError, match="'food', 'space', 'sport' and topic is 'spork'"):
        parasift.train_topic(TEXTS, LABELS, tmp_path / "own.psm", topic="spork")


def test_cells_that_join_labels_are_not_taken_silently():
    texts = about("sport", "food", count=6) * 2
    cells = ["sport", "food", "sport;food"] * (len(texts) // 3)
    with pytest.warns(UserWarning, match="'sport;food' counts as one class"):
        TextClassifier(recipe="words").fit(texts, cells)
    tagger = TextClassifier(recipe="words").fit(texts, [cell.split(";") for cell in cells])
    with pytest.raises(ValueError, match="expected a list of labels"):
        tagger.score(texts, cells)


def test_an_error_advises_python_arguments_and_no_columns():
    texts = [f"Report number {number} on the talks." for number in range(12)]
    with pytest.raises(parasift.ProcessError, match=r"several rows per label; see anyway=True\)"):
        parasift.TextClassifier().fit(texts, [f"id{number}" for number in range(12)])
