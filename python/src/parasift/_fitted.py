"""A trained model, and the calls that a TextClassifier makes on it."""

import contextlib
import json
import os
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Self

from . import _batches, _commands, _inputs, _java, _labels, _records
from ._options import flags
from ._process import Process
from ._results import Prediction
from ._training import Model

type Terms = list[tuple[str, float]]

_PREDICT = ("predict", "-", "--from=jsonl", "--to=jsonl")
# Writing and parsing this many probabilities takes longer than starting a process that leaves them out.
_MANY_PROBABILITIES = 400_000
# Short texts are scored so quickly that Java would often wait for a smaller batch: 64 take a quarter longer.
_BATCH_TEXTS = 256


@dataclass(frozen=True)
class Fitted:
    """A model, with the caller's classes and the names that they have in it."""

    content: bytes
    form: _labels.Form
    classes: list[Any]
    names: list[str]
    process: Process
    model_labels: tuple[str, ...] = ()  # pickles from before version 2.0 lack them
    # Pickles from before version 3.0 lack the rest.
    label_process: Process | None = None  # answers without all probabilities
    feature_columns: tuple[str, ...] = ()
    encoder: str | None = None
    held_out: tuple[Prediction, ...] = ()

    @classmethod
    def of(
        cls,
        model: Model,
        form: _labels.Form,
        classes: list[Any],
        names: list[str],
        encoder: str | os.PathLike[str] | None,
    ) -> Self:
        folder = None if encoder is None else os.path.abspath(os.path.expanduser(encoder))
        arguments = (*_PREDICT, *flags({"encoder": folder}))
        process = Process((*arguments, "--all-probabilities"), model=model.content)
        label_process = Process(arguments, model=model.content)
        labels, features = tuple(model.labels), model.feature_columns
        return cls(model.content, form, classes, names, process, labels, label_process, features, folder)

    def predicted_indices(self, X: Any) -> list[list[int]]:
        inputs = self._read(X)
        indices = {name: index for index, name in enumerate(self.names)}
        is_large = inputs.count * len(self.names) >= _MANY_PROBABILITIES
        results = _results(self.label_process if is_large and self.label_process else self.process, inputs)
        if self.form == "single":
            return [[] if result["label"] is None else [indices[result["label"]]] for result in results]
        return [sorted(indices[name] for name in result["labels"]) for result in results]

    def probabilities(self, X: Any) -> list[list[float]]:
        return [self._probabilities(result) for result in _results(self.process, self._read(X))]

    def _probabilities(self, result: dict[str, Any]) -> list[float]:
        if self.form == "single" and result["label"] is None:
            return [1 / len(self.names)] * len(self.names)
        # The model lacks a class that had no training text.
        return [result["probabilities"].get(name, 0.0) for name in self.names]

    def no_label(self) -> str | None:
        """Returns the label of a blank text. Among strings, scikit-learn's metrics accept only a string."""
        return "" if all(isinstance(label, str) and label for label in self.classes) else None

    def explanations(self, X: Any, label: Any) -> list[dict[Any, Terms]]:
        """Returns the terms of each text for a label or, if that is None, for the predicted ones."""
        inputs = self._read(X)
        name = None if label is None else self.name_of(label)
        texts = b"".join(_records.line({"text": row.pop("text"), "columns": row}) for row in inputs.records())
        with self.file() as model:
            settings = _records.line({"model": str(model), "encoder": self.encoder, "label": name})
            output = _commands.communicate(_java.model_command("TextExplainer"), settings + texts)
        classes = self._classes_by_name()
        return [
            {classes[own]: [(term["feature"], term["contribution"]) for term in terms] for own, terms in row.items()}
            for row in map(json.loads, output.stdout.encode().splitlines())
        ]

    def strongest_words(self, count: int) -> dict[Any, Terms]:
        with self.file() as model:
            output = _commands.run(["inspect", str(model), "--json", f"--features={count}"])
        words = json.loads(output.stdout)["strongestWords"]
        return {
            label: [(row["word"], row["effect"]) for row in words.get(name, ())]
            for name, label in self._classes_by_name().items()
        }

    def most_doubtful(self, X: Any, count: int) -> list[int]:
        records = self._read(X).records()
        with self.file() as model:
            pool = model.with_name("texts.jsonl")
            with pool.open("wb") as file:
                file.writelines(_records.line({"id": str(position), **row}) for position, row in enumerate(records))
            output = _commands.run([*_PREDICT, *self.options(model), f"--most-doubtful={count}"], pool)
        return [int(json.loads(line)["id"]) for line in output.stdout.encode().splitlines()]

    def predictions(self, lines: bytes, classes: Mapping[str, Any] | None = None) -> Iterator[Prediction]:
        """Reads the output of --predictions, in which a row's id ends in its line number.

        The classes, by name, are by default the model's.
        """
        classes = classes or self._classes_by_name()
        for row in map(json.loads, lines.splitlines()):
            position = int(row["id"].rpartition(":")[2]) - 1
            actual, predicted, probability = row["label"], row["parasift_label"], row["parasift_probability"]
            if self.form == "single":
                yield Prediction(position, classes[actual], classes.get(predicted, self.no_label()), probability)
                continue
            probabilities = dict(zip(predicted, probability, strict=True))
            yield Prediction(
                position,
                [label for name, label in classes.items() if name in actual],
                [label for name, label in classes.items() if name in probabilities],
                [probabilities[name] for name in classes if name in probabilities],
            )

    def thresholded(self, label: Any, probability: float) -> Model:
        """Returns a copy of the model with the threshold of a label."""
        with self.file() as model:
            changed = model.with_name("changed.psm")
            threshold = f"--threshold={self.name_of(label)}={probability}"
            _commands.run(["tune", *self.options(model), threshold, f"--output={changed}"])
            return Model.read(changed)

    def with_model(self, model: Model) -> Self:
        """Returns a copy with a model that has the same labels."""
        changed = self.of(model, self.form, self.classes, self.names, self.encoder)
        return replace(changed, held_out=self.held_out)

    def thresholds(self, model: Model) -> dict[Any, float]:
        """Returns the thresholds that are set in a model, by class."""
        classes = self._classes_by_name()
        return {classes[name]: threshold for name, threshold in model.thresholds.items()}

    def name_of(self, label: Any) -> str:
        """Returns the name of a class in the model."""
        if label not in self.classes:
            raise ValueError(f"the label is {label!r} (expected one of {self.classes})")
        name = self.names[self.classes.index(label)]
        if self.model_labels and name not in self.model_labels:
            raise ValueError(f"the label {label!r} had no training text")
        return name

    def known_indices(self, targets: _labels.Targets) -> list[list[int]]:
        """Returns the labels of each text as indices of the model's classes, and refuses any other label."""
        rows = self.indices(targets)
        for position, row in enumerate(rows):
            if None in row or (self.form == "single" and len(row) != 1):
                labels = ", ".join(repr(targets.classes[index]) for index in targets.rows[position]) or "no label"
                raise ValueError(f"y has {labels} at position {position} (expected one of {self.classes})")
        return [sorted(index for index in row if index is not None) for row in rows]

    def indices(self, targets: _labels.Targets) -> list[set[int | None]]:
        """Returns the labels of each text as indices of the model's classes, with None for an unknown label."""
        if targets.form == "indicator":
            if len(targets.classes) != len(self.classes):
                raise ValueError(f"y has {len(targets.classes)} columns (expected {len(self.classes)}, one per class)")
            if set(targets.classes) != set(self.classes):  # columns without the names of the classes are in their order
                return [set(row) for row in targets.rows]
        # A class also answers to its name in the file, which is all that a model of version 0.4 stores.
        indices = {label: index for labels in (self.names, self.classes) for index, label in enumerate(labels)}
        strings = {label for label in self.classes if isinstance(label, str)}
        if not any(label in indices for label in targets.classes) and any(str(c) in strings for c in targets.classes):
            raise ValueError(f"y has labels such as {targets.classes[0]!r}, but the classes of the model are strings")
        if self.form == "indicator" and targets.classes and not any(label in indices for label in targets.classes):
            raise ValueError(f"y has labels such as {targets.classes[0]!r} (expected a 0/1 matrix, as in fit)")
        unknown = [label for label in targets.classes if label not in indices]
        if self.form != "single" and (combined := _labels.combined(unknown, self.classes)):
            raise ValueError(f"y has the label {combined!r} (expected a list of labels for each text)")
        return [{indices.get(targets.classes[index]) for index in row} for row in targets.rows]

    def close(self) -> None:
        self.process.close()
        if self.label_process is not None:
            self.label_process.close()

    def _read(self, X: Any) -> _inputs.Inputs:
        return _inputs.read(X, self.feature_columns)

    def _classes_by_name(self) -> Mapping[str, Any]:
        return dict(zip(self.names, self.classes, strict=True))

    def options(self, model: Path) -> list[str]:
        """Returns the arguments that name the model's file and its encoder."""
        return flags({"model": model, "encoder": self.encoder})

    @contextlib.contextmanager
    def file(self, name: str = "model.psm") -> Iterator[Path]:
        """Writes the model into a temporary folder."""
        with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
            file = Path(folder, name)
            file.write_bytes(self.content)
            yield file


def _results(process: Process, inputs: _inputs.Inputs) -> Iterator[dict[str, Any]]:
    encode = inputs.line if inputs.features else _records.text_line
    answers = _batches.answers(process, iter(inputs.rows), encode, inputs.count, _BATCH_TEXTS)
    return (answer.read_in_batch(lambda _, line: _records.parse(line)[1], "text") for answer in answers)
