"""Runs the commands evaluate, compare and tune on a classifier's labelled test data."""

import json
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from . import _batches, _columns, _commands, _inputs, _labels
from ._errors import warn
from ._fitted import Fitted
from ._options import flags
from ._results import Comparison, Evaluation, TopicCounts
from ._training import LABELLED_INPUT, Model, labelled_lines

type Titles = Iterable[str | None] | None

_ARTICLE_LABELS = {"on-topic": "on-topic", "off-topic": "off-topic"}


class TestData:
    """Labelled texts for one model or two, as the commands read them. Java decides whether they are whole articles."""

    def __init__(self, models: Sequence[Fitted], X: Any, y: Any, titles: Titles) -> None:
        self._model = model = models[0]
        targets = _labels.read(y, lists_may_be_matrix=model.form == "indicator")
        names_topics = model.form == targets.form == "single" and set(targets.classes) <= _ARTICLE_LABELS.keys()
        if titles is not None and not names_topics:
            raise ValueError("titles apply only to whole articles (expected the labels on-topic and off-topic in y)")
        self._has_article_labels = names_topics and not set(targets.classes) <= set(model.classes)
        if self._has_article_labels:
            labels = [[targets.classes[index]] for [index] in targets.rows]
        else:
            labels = [[model.names[index] for index in row] for row in model.known_indices(targets)]
        features = dict.fromkeys(name for each in models for name in each.feature_columns)
        records = list(_inputs.read(X, features).records())
        _labels.check_lengths(len(records), len(labels))
        for record, title in _batches.rows(records, titles=_columns.aligned(titles, X)):
            if not _columns.is_missing(title):
                record["title"] = str(title)
        self.lines = labelled_lines(records, model.form, labels)

    def name_of(self, label: Any) -> str:
        """Returns the name that a label has in the lines."""
        return str(label) if self._has_article_labels and label in _ARTICLE_LABELS else self._model.name_of(label)


def evaluate(fitted: Fitted, X: Any, y: Any, titles: Titles) -> Evaluation:
    data = TestData([fitted], X, y, titles)
    with fitted.file() as model:
        file = model.with_name("predictions.jsonl")
        result = _run(["evaluate", *fitted.options(model), f"--predictions={file}"], data, model.parent)
        if "topic" not in result:
            return Evaluation(fitted.predictions(file.read_bytes()))
        return Evaluation(fitted.predictions(file.read_bytes(), _ARTICLE_LABELS), _topic_counts(result["topic"]))


def compare(first: Fitted, second: Fitted, X: Any, y: Any, titles: Titles) -> Comparison:
    _check_comparable(first, second)
    data = TestData([first, second], X, y, titles)
    encoders = [flag for model in (first, second) for flag in flags({"encoder": model.encoder})]
    with first.file("A.psm") as a, second.file("B.psm") as b:
        result = _run(["compare", str(a), str(b), *dict.fromkeys(encoders)], data, a.parent)
    f1, topic = result["f1"], result.get("topic")
    return Comparison(
        conclusion=result["sentence"],
        metric=result["f1Name"],
        f1=(f1["a"], f1["b"]),
        interval=tuple(f1["interval95"]),
        p_value=result["chance"],
        topic=(_topic_counts(topic["a"]), _topic_counts(topic["b"])) if topic else None,
    )


def _check_comparable(first: Fitted, second: Fitted) -> None:
    if (first.form == "single") != (second.form == "single"):
        raise ValueError("only one of the classifiers assigns several labels per text (expected both or neither)")
    if first.form != "single" and set(first.classes) != set(second.classes):
        raise ValueError(f"the classes are {first.classes} and {second.classes} (expected the same for both)")
    others = dict(zip(second.classes, second.names, strict=True))
    for label, name in zip(first.classes, first.names, strict=True):
        if others.get(label, name) != name:
            raise ValueError(
                f"the models store the label {label!r} as {name!r} and {others[label]!r}"
                " (expected classifiers that were fitted with the same classes)"
            )


def tune(fitted: Fitted, data: TestData, target: Mapping[str, object]) -> tuple[Model, dict[str, Any]]:
    """Returns a copy of the model that reaches a target, given as options of tune, and the threshold's effect."""
    with fitted.file() as model:
        changed = model.with_name("changed.psm")
        arguments = ["tune", *fitted.options(model), *flags({**target, "output": changed})]
        result = _run(arguments, data, model.parent, quote_stdout=True)
        effect = {key: result[key] for key in ("threshold", "precision", "recall")}
        if "topic" in result:
            effect["topic"] = _topic_counts(result["topic"])
        return Model.read(changed), effect


def _run(arguments: Sequence[str], data: TestData, folder: Path, *, quote_stdout: bool = False) -> Any:
    """Returns the JSON of a command, and warns about the texts that it cannot score fairly."""
    file = folder / "result.json"
    output = _commands.run([*arguments, *LABELLED_INPUT, f"--json={file}"], data.lines, quote_stdout=quote_stdout)
    output.warn_about_skipped_texts()
    result = json.loads(file.read_bytes())
    if result.get("onTrainingData"):
        warn("the model was trained on these texts, so the result is optimistically biased")
    elif count := result["leaked"]["count"]:
        warn(f"training used {count} of the texts; they are left out or, if there are no others, bias the result")
    return result


def _topic_counts(topic: Mapping[str, Any]) -> TopicCounts:
    return TopicCounts(
        relevant=topic["relevant"],
        lost=topic["relevantLost"],
        others=topic["others"],
        kept=topic["othersKept"],
        threshold=topic.get("threshold"),
        by_threshold={row["threshold"]: (row["relevantLost"], row["othersKept"]) for row in topic["thresholds"]},
    )
