"""A text classifier that follows the conventions of scikit-learn's estimators."""

import copy
import inspect
import os
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

from . import _arrays, _batches, _columns, _encoded_labels, _labels, _records, _saved_classes, _training
from ._errors import not_fitted, warn
from ._options import flags
from ._process import Process

_PREDICT = ("predict", "-", "--from=jsonl", "--to=jsonl")
# Writing and parsing this many probabilities takes longer than starting a process that leaves them out.
_MANY_PROBABILITIES = 400_000
# Short texts are scored so quickly that Java would often wait for a smaller batch: 64 take a quarter longer.
_BATCH_TEXTS = 256


@dataclass(frozen=True)
class _Fitted:
    """A model, with the caller's classes and the names that they have in it."""

    content: bytes
    form: _labels.Form
    classes: list[Any]
    names: list[str]
    process: Process
    model_labels: tuple[str, ...] = ()  # pickles from before version 2.0 lack them
    label_process: Process | None = None  # answers without all probabilities; pickles from before version 3.0 lack it

    def predicted_indices(self, texts: Iterable[object]) -> list[list[int]]:
        indices = {name: index for index, name in enumerate(self.names)}
        is_large = _batches.count(texts) * len(self.names) >= _MANY_PROBABILITIES
        results = _results(self.label_process if is_large and self.label_process else self.process, texts)
        if self.form == "single":
            return [[] if result["label"] is None else [indices[result["label"]]] for result in results]
        return [sorted(indices[name] for name in result["labels"]) for result in results]

    def probabilities(self, result: dict[str, Any]) -> list[float]:
        if self.form == "single" and result["label"] is None:
            return [1 / len(self.names)] * len(self.names)
        # The model lacks a class that had no training text.
        return [result["probabilities"].get(name, 0.0) for name in self.names]

    def no_label(self) -> str | None:
        """Returns the label of a blank text. Among strings, scikit-learn's metrics accept only a string."""
        return "" if all(isinstance(label, str) and label for label in self.classes) else None


class TextClassifier:
    """Assigns one label or several to each text. It works in scikit-learn, but does not require it.

        classifier = TextClassifier().fit(texts, labels)
        classifier.predict(["The striker scored twice."])

    Results are NumPy arrays if NumPy is installed, and lists otherwise. A pickle contains the model.
    Prediction starts a Java process, which ends on close(), garbage collection or exit.

    The parameters are options of ``parasift train``. None means its default.

    Args:
        trainer: A trainer such as "logistic" or "liblinear(cost=3)", or a list to select from by cross-validation.
        recipe: The features: "texts" or "words", optionally with "+vectors", or a recipe file; or a list of these.
        vectors: A word2vec or fastText text file, or "built-in".
        compact: The number of highest-weighted features to keep.
        calibration: "none", "platt", "isotonic" or "auto".
        seed: The random seed.
        most_probable: Whether to predict the most probable label. Otherwise, unless a trainer or recipe is given,
            fit selects thresholds for macro F1, so that rare labels are found.
        encoder: The folder of a pretrained sentence encoder, which the model then needs for every prediction.
            It requires the environment variable PARASIFT_ENCODER_JAR.
        encoder_prefix: What the encoder expects before every text, such as "query: " for e5. By default, it is
            the folder's own prompt.
        drop_label: The label of the paragraphs that cleaning removes. With two labels, fit then fine-tunes the
            built-in model, so that the saved model can clean articles.
        anyway: Whether to fit a model where fit would raise a ProcessError, because the labels look like ids or
            seem reversed, or because the fine-tuned model is clearly worse than the built-in one.

    Attributes:
        classes_: The labels, in the order of the columns of predict_proba.
        summary_: The cross-validated scores that training printed; empty for a loaded model.
    """

    classes_: Any
    summary_: str

    _fitted: _Fitted | None = None
    # For pickles from before version 0.9.
    most_probable: bool = False
    encoder: str | os.PathLike[str] | None = None
    encoder_prefix: str | None = None
    # For pickles from before version 1.0.
    drop_label: Any = None
    # For pickles from before version 2.0.
    anyway: bool = False

    def __init__(
        self,
        *,
        trainer: str | Sequence[str] | None = None,
        recipe: str | Sequence[str] | None = None,
        vectors: str | os.PathLike[str] | None = None,
        compact: int | None = None,
        calibration: str | None = None,
        seed: int | None = 1,
        most_probable: bool = False,
        encoder: str | os.PathLike[str] | None = None,
        encoder_prefix: str | None = None,
        drop_label: Any = None,
        anyway: bool = False,
    ) -> None:
        self.trainer = trainer
        self.recipe = recipe
        self.vectors = vectors
        self.compact = compact
        self.calibration = calibration
        self.seed = seed
        self.most_probable = most_probable
        self.encoder = encoder
        self.encoder_prefix = encoder_prefix
        self.drop_label = drop_label
        self.anyway = anyway

    def fit(self, X: Iterable[str | None], y: Any) -> Self:
        """Trains a model. Blank and missing texts are skipped with a warning. A missing label is an error.

        Args:
            X: The texts.
            y: One hashable label per text, one list or set of labels per text, or a 0/1 matrix with a column
                per label. Lists of equal length that contain only 0 and 1 count as a matrix.
        """
        texts, targets = list(_texts(X)), _labels.read(y)
        _check_lengths(len(texts), targets)
        if targets.form == "single" and len(targets.classes) < 2:
            raise ValueError(f"y has the classes {targets.classes} (expected at least two)")
        if targets.form == "single" and (combined := _labels.combined(targets.classes, targets.classes)):
            warn(f"{combined!r} counts as one class; for several labels per text, pass a list for each")
        options = {name: getattr(self, name) for name in _parameters(TextClassifier)}
        if _encoded_labels.are_encoded(targets):
            options["drop_label"] = _encoded_labels.drop_label(texts, targets, options)
        model, names, summary = _training.train_classifier(texts, targets, options)
        return self._set_model(model, targets.form, targets.classes, names, summary)

    def predict(self, X: Iterable[str | None]) -> Any:
        """Returns the labels of each text, in the form that fit was given.

        A blank or missing text gets no label. In place of a single one, it has "" if the classes are strings, and
        otherwise None.
        """
        fitted = self._require_fitted()
        rows = fitted.predicted_indices(_texts(X))
        if fitted.form == "single" and all(rows):
            return _arrays.select(self.classes_, [index for [index] in rows])
        if fitted.form == "single":
            return _arrays.labels([fitted.classes[row[0]] if row else fitted.no_label() for row in rows])
        if fitted.form == "lists":
            return [[fitted.classes[index] for index in row] for row in rows]
        return _arrays.indicator(rows, len(fitted.classes))

    def predict_proba(self, X: Iterable[str | None]) -> Any:
        """Returns a row per text with the probability of each class.

        With one label per text, a row sums to 1, and that of a blank text favours no class.
        """
        fitted = self._require_fitted()
        rows = [fitted.probabilities(result) for result in _results(fitted.process, _texts(X))]
        return _arrays.matrix(rows, len(fitted.names), float)

    def score(self, X: Iterable[str | None], y: Any, sample_weight: Iterable[float] | None = None) -> float:
        """Returns the accuracy. With several labels per text, a text counts only if all of them are correct."""
        fitted = self._require_fitted()
        targets = _labels.read(y, lists_may_be_matrix=fitted.form == "indicator")
        actual = _indices_in(fitted, targets)
        predicted = fitted.predicted_indices(_texts(X))
        _check_lengths(len(predicted), targets)
        weights = [1.0] * len(actual) if sample_weight is None else list(sample_weight)
        rows = zip(actual, predicted, weights, strict=True)
        return float(sum(weight for labels, guess, weight in rows if labels == set(guess)) / sum(weights))

    def save(self, path: str | os.PathLike[str]) -> None:
        """Writes a .psm file for the command line, Java and load(). Only load() restores the types of the labels."""
        fitted = self._require_fitted()
        classes = _saved_classes.Classes(fitted.form, fitted.classes, fitted.names)
        Path(path).expanduser().write_bytes(_saved_classes.add(fitted.content, fitted.model_labels, classes))
        pairs = zip(fitted.classes, fitted.names, strict=True)
        if renamed := [f"{label!r} as {name!r}" for label, name in pairs if name != str(label)]:
            warn(f"{path} stores {', '.join(renamed)}, because the command line would alter or reject these labels")

    @classmethod
    def load(cls, path: str | os.PathLike[str], encoder: str | os.PathLike[str] | None = None) -> Self:
        """Reads a .psm file, with the classes that it had in save(). No code in the file is run.

        A file from the command line, Java or version 0.4 has sorted strings as classes, and predicts lists
        if it assigns several labels per text.

        Args:
            path: The model file.
            encoder: The folder of the model's sentence encoder, if that has moved without the model.
        """
        model = _training.Model.read(path)
        loaded = cls()
        if "encoder" in model.manifest:
            loaded.encoder = encoder or model.encoder_folder
            loaded.encoder_prefix = model.manifest.get("encoder.prefix")
        return loaded._set_model(model, *_saved_classes.read(model), summary="")

    def close(self) -> None:
        """Ends the Java process. A later prediction starts a new one."""
        if self._fitted is not None:
            self._fitted.process.close()
            if self._fitted.label_process is not None:
                self._fitted.label_process.close()

    def get_params(self, deep: bool = True) -> dict[str, Any]:
        """Returns the arguments of the constructor."""
        return {name: getattr(self, name) for name in _parameters(type(self))}

    def set_params(self, **params: Any) -> Self:
        """Changes arguments of the constructor, which apply to the next fit."""
        known = _parameters(type(self))
        if unknown := [name for name in params if name not in known]:
            raise ValueError(f"unknown parameter {unknown[0]!r} (expected one of {', '.join(known)})")
        for name, value in params.items():
            setattr(self, name, value)
        return self

    def get_metadata_routing(self) -> Any:
        """Tells scikit-learn's metadata routing that score accepts sample_weight, and whether to pass it."""
        return copy.deepcopy(getattr(self, "_metadata_request", None)) or _score_request(self, sample_weight=None)

    def set_score_request(self, *, sample_weight: bool | str | None) -> Self:
        """Sets whether metadata routing passes sample_weight to score: True, False, an alias, or None to refuse it."""
        self._metadata_request = _score_request(self, sample_weight)  # the attribute that sklearn.clone copies
        return self

    def _set_model(
        self, model: _training.Model, form: _labels.Form, classes: list[Any], names: list[str], summary: str
    ) -> Self:
        arguments = (*_PREDICT, *flags({"encoder": self.encoder}))
        process = Process((*arguments, "--all-probabilities"), model=model.content)
        label_process = Process(arguments, model=model.content)
        self._fitted = _Fitted(model.content, form, classes, names, process, tuple(model.labels), label_process)
        self.classes_ = _arrays.labels(classes)
        self.summary_ = summary
        return self

    def _require_fitted(self) -> _Fitted:
        if self._fitted is None:
            raise not_fitted(f"this {type(self).__name__} is not fitted yet; call fit or use load")
        return self._fitted

    def __sklearn_is_fitted__(self) -> bool:
        return self._fitted is not None

    def __sklearn_tags__(self) -> Any:
        from sklearn.utils import ClassifierTags, InputTags, Tags, TargetTags

        return Tags(
            estimator_type="classifier",
            target_tags=TargetTags(required=True),
            classifier_tags=ClassifierTags(multi_label=True),
            input_tags=InputTags(one_d_array=True, two_d_array=False, string=True, allow_nan=True),
        )

    def __repr__(self) -> str:
        defaults = _parameters(type(self))
        changed = (f"{name}={value!r}" for name, value in self.get_params().items() if value != defaults[name])
        return f"{type(self).__name__}({', '.join(changed)})"

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


def _results(process: Process, texts: Iterable[object]) -> Iterator[dict[str, Any]]:
    answers = _batches.answers(process, zip(texts), _records.text_line, _batches.count(texts), _BATCH_TEXTS)
    return (answer.read_in_batch(lambda _, line: _records.parse(line)[1], "text") for answer in answers)


def _parameters(estimator: type) -> dict[str, Any]:
    """Returns the default of each parameter of a constructor."""
    parameters = inspect.signature(estimator).parameters.values()
    return {p.name: p.default for p in parameters if p.kind in (p.POSITIONAL_OR_KEYWORD, p.KEYWORD_ONLY)}


def _score_request(estimator: object, sample_weight: bool | str | None) -> Any:
    from sklearn.utils.metadata_routing import MetadataRequest

    request = MetadataRequest(owner=type(estimator).__name__)
    request.score.add_request(param="sample_weight", alias=sample_weight)
    return request


def _texts(X: Any) -> Iterator[object]:
    """Iterates over a column, or over a table with one column, as a ColumnTransformer returns it."""
    if not _columns.is_matrix(X):
        return _columns.values(X, "X")
    if X.shape[1] != 1:
        raise ValueError(f"X has {X.shape[1]} columns (expected one column of texts)")
    return (text for [text] in _columns.matrix_rows(X))


def _check_lengths(texts: int, targets: _labels.Targets) -> None:
    if texts == 0 or texts != len(targets.rows):
        raise ValueError(f"X has {texts} texts and y has {len(targets.rows)} rows (expected equally many, and some)")


def _indices_in(fitted: _Fitted, targets: _labels.Targets) -> list[set[int | None]]:
    """Returns the labels of each text as indices of the model's classes, with None for an unknown label."""
    if targets.form == "indicator":
        if len(targets.classes) != len(fitted.classes):
            raise ValueError(f"y has {len(targets.classes)} columns (expected {len(fitted.classes)}, one per class)")
        if set(targets.classes) != set(fitted.classes):  # columns without the names of the classes are in their order
            return [set(row) for row in targets.rows]
    # A class also answers to its name in the file, which is all that a model of version 0.4 stores.
    indices = {label: index for labels in (fitted.names, fitted.classes) for index, label in enumerate(labels)}
    strings = {label for label in fitted.classes if isinstance(label, str)}
    if not any(label in indices for label in targets.classes) and any(str(c) in strings for c in targets.classes):
        raise ValueError(f"y has labels such as {targets.classes[0]!r}, but the classes of the model are strings")
    if fitted.form == "indicator" and targets.classes and not any(label in indices for label in targets.classes):
        raise ValueError(f"y has labels such as {targets.classes[0]!r} (expected a 0/1 matrix, as in fit)")
    unknown = [label for label in targets.classes if label not in indices]
    if fitted.form != "single" and (combined := _labels.combined(unknown, fitted.classes)):
        raise ValueError(f"y has the label {combined!r} (expected a list of labels for each text)")
    return [{indices.get(targets.classes[index]) for index in row} for row in targets.rows]
