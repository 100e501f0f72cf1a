"""A text classifier that follows the conventions of scikit-learn's estimators."""

import copy
import inspect
import os
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, Self

from . import _arrays, _encoded_labels, _evaluation, _inputs, _labels, _saved_classes, _training
from ._errors import not_fitted, warn
from ._fitted import Fitted
from ._results import Comparison, Evaluation, Prediction

_Fitted = Fitted  # pickles from before version 3.0 look for it here


class TextClassifier:
    """Assigns one label or several to each text. It works in scikit-learn, but does not require it.

        classifier = TextClassifier().fit(texts, labels)
        classifier.predict(["The striker scored twice."])

    Results are NumPy arrays if NumPy is installed, and lists otherwise. A pickle contains the model.
    Prediction starts a Java process, which ends on close(), garbage collection or exit.

    The parameters are options of ``parasift train``. None means its default.

    Args:
        trainer: A trainer such as "logistic" or "liblinear(cost=3)", or a list to select from by cross-validation.
        recipe: The features: "texts" or "words", optionally with "+vectors", a recipe file, or a recipe itself, such
            as "words orders=1,2; stop list=english"; or a list of these.
        vectors: A word2vec or fastText text file, or "built-in".
        compact: The number of highest-weighted features to keep.
        calibration: "none", "platt", "isotonic" or "auto".
        seed: The random seed.
        most_probable: Whether to predict the most probable label. Otherwise, fit selects thresholds for macro F1, so
            that rare labels are found.
        encoder: The folder of a pretrained sentence encoder, which the model then needs for every prediction.
            It requires the environment variable PARASIFT_ENCODER_JAR.
        encoder_prefix: What the encoder expects before every text, such as "query: " for e5. By default, it is
            the folder's own prompt.
        drop_label: The label of the paragraphs that cleaning removes. With two labels, fit then fine-tunes the
            built-in model, so that the saved model can clean articles.
        anyway: Whether to fit a model where fit would raise a ProcessError, because the labels look like ids or
            seem reversed, or because the fine-tuned model is clearly worse than the built-in one.
        thresholds: For some labels, the probability from which each is predicted. Of two labels, name only one.
        feature_columns: The names of further columns of text, categories or numbers to learn from. Every X is then a
            table or a dict of columns, whose texts are in the column "text", or in the only other column.

    Attributes:
        classes_: The labels, in the order of the columns of predict_proba.
        summary_: The cross-validated scores that training printed; empty for a loaded model.
    """

    classes_: Any
    summary_: str

    _fitted: Fitted | None = None
    _is_clone: bool = False
    # For pickles from before version 0.9.
    most_probable: bool = False
    encoder: str | os.PathLike[str] | None = None
    encoder_prefix: str | None = None
    # For pickles from before version 1.0.
    drop_label: Any = None
    # For pickles from before version 2.0.
    anyway: bool = False
    # For pickles from before version 3.0.
    thresholds: Mapping[Any, float] | None = None
    feature_columns: Sequence[str] | None = None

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
        thresholds: Mapping[Any, float] | None = None,
        feature_columns: Sequence[str] | None = None,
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
        self.thresholds = thresholds
        self.feature_columns = feature_columns

    def fit(self, X: Iterable[Any], y: Any) -> Self:
        """Trains a model. Blank and missing texts are skipped with a warning. A missing label is an error.

        Args:
            X: The texts, or a table of them with the feature columns.
            y: One hashable label per text, one list or set of labels per text, or a 0/1 matrix with a column
                per label. Lists of equal length that contain only 0 and 1 count as a matrix.
        """
        inputs = _inputs.read(X, self.feature_columns)
        records, targets = list(inputs.records()), _labels.read(y)
        _labels.check_lengths(len(records), len(targets.rows))
        if targets.form == "single" and len(targets.classes) < 2:
            raise ValueError(f"y has the classes {targets.classes} (expected at least two)")
        if targets.form == "single" and (combined := _labels.combined(targets.classes, targets.classes)):
            warn(f"{combined!r} counts as one class; for several labels per text, pass a list for each")
        options = {name: getattr(self, name) for name in _parameters(TextClassifier)}
        options["feature_columns"] = inputs.features
        if self._is_clone and _encoded_labels.may_be_encoded(y, targets):
            options = _encoded_labels.adapt(options, [record["text"] for record in records], targets)
        trained = _training.train_classifier(records, targets, options)
        fitted = Fitted.of(trained.model, targets.form, targets.classes, trained.names, self.encoder)
        held_out = tuple(fitted.predictions(trained.held_out))
        return self._set_fitted(replace(fitted, held_out=held_out), trained.output.summary)

    def predict(self, X: Iterable[Any]) -> Any:
        """Returns the labels of each text, in the form that fit was given.

        A blank or missing text gets no label. In place of a single one, it has "" if the classes are strings, and
        otherwise None.
        """
        fitted = self._require_fitted()
        rows = fitted.predicted_indices(X)
        if fitted.form == "single" and all(rows):
            return _arrays.select(self.classes_, [index for [index] in rows])
        if fitted.form == "single":
            return _arrays.labels([fitted.classes[row[0]] if row else fitted.no_label() for row in rows])
        if fitted.form == "lists":
            return [[fitted.classes[index] for index in row] for row in rows]
        return _arrays.indicator(rows, len(fitted.classes))

    def predict_proba(self, X: Iterable[Any]) -> Any:
        """Returns a row per text with the probability of each class.

        With one label per text, a row sums to 1, and that of a blank text favours no class.
        """
        fitted = self._require_fitted()
        return _arrays.matrix(fitted.probabilities(X), len(fitted.names), float)

    def score(self, X: Iterable[Any], y: Any, sample_weight: Iterable[float] | None = None) -> float:
        """Returns the accuracy. With several labels per text, a text counts only if all of them are correct."""
        fitted = self._require_fitted()
        targets = _labels.read(y, lists_may_be_matrix=fitted.form == "indicator")
        actual = fitted.indices(targets)
        predicted = fitted.predicted_indices(X)
        _labels.check_lengths(len(predicted), len(actual))
        weights = [1.0] * len(actual) if sample_weight is None else list(sample_weight)
        rows = zip(actual, predicted, weights, strict=True)
        return float(sum(weight for labels, guess, weight in rows if labels == set(guess)) / sum(weights))

    @property
    def held_out_(self) -> list[Prediction]:
        """The cross-validated predictions for the texts of fit, the most confident errors first.

        Those errors are often wrong labels. The list is empty for a loaded model.
        """
        return list(self._require_fitted().held_out)

    def evaluate(self, X: Iterable[Any], y: Any, *, titles: Iterable[str | None] | None = None) -> Evaluation:
        """Returns a list of predictions for labelled test texts, the most confident errors first.

        Args:
            X: The texts. Those that the model was trained on are left out, with a warning.
            y: Their labels. To test the topic filter of a cleaner, label whole articles "on-topic" and "off-topic".
            titles: The titles of such articles.
        """
        return _evaluation.evaluate(self._require_fitted(), X, y, titles)

    def compare(
        self, other: TextClassifier, X: Iterable[Any], y: Any, *, titles: Iterable[str | None] | None = None
    ) -> Comparison:
        """Tests whether this classifier, A, or the other, B, is better. The test data is that of evaluate."""
        if not isinstance(other, TextClassifier):
            raise TypeError(f"other is a {type(other).__name__} (expected a TextClassifier, which load returns too)")
        return _evaluation.compare(self._require_fitted(), other._require_fitted(), X, y, titles)

    def most_doubtful(self, X: Iterable[Any], n: int = 10) -> list[int]:
        """Returns the positions of up to n texts that are most worth labelling next, the most doubtful first.

        Blank and repeated texts are skipped, as are those that the model was trained on.
        """
        return self._require_fitted().most_doubtful(X, n)

    def explain(self, X: Iterable[Any], label: Any = None) -> list[dict[Any, list[tuple[str, float]]]]:
        """Returns, for each text, the terms that add up to the score of a label, the strongest first.

            [{"sport": [("word:goal", 1.2), ("bias", -0.4), ...]}]

        Args:
            X: The texts. Each call starts Java, so pass them together.
            label: The label to explain; by default, the predicted ones.
        """
        return self._require_fitted().explanations(X, label)

    def strongest_words(self, n: int = 10) -> dict[Any, list[tuple[str, float]]]:
        """Returns up to n words for each label, at most 50, with their effect on the training texts."""
        return self._require_fitted().strongest_words(n)

    def set_threshold(self, label: Any, probability: float) -> Self:
        """Predicts a label from this probability on, without training again. It also updates thresholds."""
        return self._set_thresholds(self._require_fitted().thresholded(label, probability))

    def tune_threshold(
        self,
        X: Iterable[Any],
        y: Any,
        label: Any,
        *,
        precision: float | None = None,
        recall: float | None = None,
        anyway: bool = False,
        titles: Iterable[str | None] | None = None,
    ) -> dict[str, Any]:
        """Sets the threshold of a label so that it reaches a precision or a recall with 95% confidence.

        Args:
            X: Texts that the model was not trained on.
            y: Their labels. With labels on whole articles, as in evaluate, it sets the topic threshold instead.
            label: The label whose threshold is set, as by set_threshold.
            precision: The fraction of the texts with this prediction that must have the label.
            recall: The fraction of the texts with this label that must get it.
            anyway: Whether to set the threshold even if the texts are too few for that confidence, or were used in
                training. Otherwise, a ProcessError says what they support.
            titles: The titles of whole articles.

        Returns:
            The "threshold", with its "precision" and "recall" on these texts. For whole articles, "topic" has the
            TopicCounts before tuning, whose by_threshold includes the new threshold.
        """
        fitted = self._require_fitted()
        if (precision is None) == (recall is None):
            raise ValueError(f"precision is {precision} and recall is {recall} (expected exactly one of them)")
        option, fraction = ("min_recall", recall) if precision is None else ("min_precision", precision)
        data = _evaluation.TestData([fitted], X, y, titles)
        model, effect = _evaluation.tune(fitted, data, {option: f"{data.name_of(label)}={fraction}", "anyway": anyway})
        self._set_thresholds(model)
        return effect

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
            path: The model file, or "built-in".
            encoder: The folder of the model's sentence encoder, if that has moved without the model.
        """
        model = _training.Model.built_in() if path == "built-in" else _training.Model.read(path)
        loaded = cls()
        if "encoder" in model.manifest:
            loaded.encoder = encoder or model.encoder_folder
            loaded.encoder_prefix = model.manifest.get("encoder.prefix")
        fitted = Fitted.of(model, *_saved_classes.read(model), loaded.encoder)
        loaded.thresholds = fitted.thresholds(model) or None
        loaded.feature_columns = list(model.feature_columns) or None
        return loaded._set_fitted(fitted, summary="")

    def close(self) -> None:
        """Ends the Java process. A later prediction starts a new one."""
        if self._fitted is not None:
            self._fitted.close()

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

    def _set_fitted(self, fitted: Fitted, summary: str) -> Self:
        self._fitted = fitted
        self.classes_ = _arrays.labels(fitted.classes)
        self.summary_ = summary
        return self

    def _set_thresholds(self, model: _training.Model) -> Self:
        """Takes over a copy of the model that has other thresholds."""
        self._fitted = self._require_fitted().with_model(model)
        self.thresholds = self._fitted.thresholds(model) or None
        return self

    def _require_fitted(self) -> Fitted:
        if self._fitted is None:
            raise not_fitted(f"this {type(self).__name__} is not fitted yet; call fit or use load")
        return self._fitted

    def __sklearn_clone__(self) -> Self:
        from sklearn.base import BaseEstimator

        clone: Self = BaseEstimator.__sklearn_clone__(self)
        clone._is_clone = True  # its fit may get encoded labels
        return clone

    def __sklearn_is_fitted__(self) -> bool:
        return self._fitted is not None

    def __sklearn_tags__(self) -> Any:
        from sklearn.utils import ClassifierTags, InputTags, Tags, TargetTags

        return Tags(
            estimator_type="classifier",
            target_tags=TargetTags(required=True),
            classifier_tags=ClassifierTags(multi_label=True),
            input_tags=InputTags(one_d_array=True, two_d_array=bool(self.feature_columns), string=True, allow_nan=True),
        )

    def __repr__(self) -> str:
        defaults = _parameters(type(self))
        params = self.get_params().items()
        changed = (f"{name}={value!r}" for name, value in params if repr(value) != repr(defaults[name]))
        return f"{type(self).__name__}({', '.join(changed)})"

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


def _parameters(estimator: type) -> dict[str, Any]:
    """Returns the default of each parameter of a constructor."""
    parameters = inspect.signature(estimator).parameters.values()
    return {p.name: p.default for p in parameters if p.kind in (p.POSITIONAL_OR_KEYWORD, p.KEYWORD_ONLY)}


def _score_request(estimator: object, sample_weight: bool | str | None) -> Any:
    from sklearn.utils.metadata_routing import MetadataRequest

    request = MetadataRequest(owner=type(estimator).__name__)
    request.score.add_request(param="sample_weight", alias=sample_weight)
    return request
