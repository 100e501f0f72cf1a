"""Handles the labels that scikit-learn replaces with 0, 1, ... before it calls fit.

Its ensembles do so, and cross_val_predict does for probabilities. The names of the labels decide whether training
fine-tunes the built-in model, and no estimator is told them. So the texts must show which class is boilerplate.

scikit-learn passes encoded labels only to a clone, so other instances need none of this.
"""

import statistics
import sys
from collections.abc import Mapping, Sequence
from typing import Any

from . import _commands, _records
from ._errors import warn
from ._labels import Targets

_FROM_SCRATCH_OPTIONS = ("trainer", "recipe", "vectors", "encoder", "compact", "feature_columns")
_SAMPLE_PER_CLASS = 100
# From this area under the ROC curve, the built-in model recognizes a class as boilerplate.
_CLEAR_AREA = 0.8


def may_be_encoded(y: Any, targets: Targets) -> bool:
    """Tests whether labels have the form that scikit-learn gives encoded ones: a NumPy array of integers."""
    numpy = sys.modules.get("numpy")
    return numpy is not None and isinstance(y, numpy.ndarray) and y.dtype.kind == "i" and targets.form == "single"


def adapt(options: Mapping[str, Any], texts: Sequence[object], targets: Targets) -> dict[str, Any]:
    """Returns the parameters of TextClassifier for encoded labels, or refuses those that name other labels."""
    if named := [label for label in options["thresholds"] or () if label not in targets.classes]:
        raise ValueError(
            f"thresholds has the label {named[0]!r}, but scikit-learn passed the labels as numbers"
            f" (expected the position of {named[0]!r} among the sorted labels, from 0)"
        )
    return {**options, "drop_label": _drop_label(options, texts, targets)}


def _drop_label(options: Mapping[str, Any], texts: Sequence[object], targets: Targets) -> Any:
    """Returns the encoded class that the option drop_label stands for, or warns if that option seems to be missing."""
    named = options["drop_label"]
    if named is None:
        may_fine_tune = not any(options[name] for name in _FROM_SCRATCH_OPTIONS)
        # The label that selects fine-tuning, spam, is sorted after on-topic and geopolitics.
        if may_fine_tune and _boilerplate_class(texts, targets) == 1:
            warn(
                "scikit-learn passed the labels as 0 and 1, so the model is trained from scratch, although the built-in"
                " model already tells these classes apart; pass drop_label to fine-tune it, or recipe to confirm"
            )
        return None
    if named in targets.classes:
        return named
    if (found := _boilerplate_class(texts, targets)) is None:
        raise ValueError(
            f"drop_label is {named!r}, but scikit-learn passed the labels as numbers, and the texts do not show"
            f" which one it is (expected the position of {named!r} among the sorted labels, from 0)"
        )
    return found


def _boilerplate_class(texts: Sequence[object], targets: Targets) -> Any:
    """Returns the one of two classes that the built-in model clearly takes for boilerplate, or None."""
    if len(targets.classes) != 2:
        return None
    first, second = (_sample(texts, targets, index) for index in (0, 1))
    if not first or not second:
        return None
    scores = _spam_probabilities(first + second)
    area = statistics.fmean((a < b) + (a == b) / 2 for a in scores[: len(first)] for b in scores[len(first) :])
    if max(area, 1 - area) < _CLEAR_AREA:
        return None
    return targets.classes[1 if area > 0.5 else 0]


def _sample(texts: Sequence[object], targets: Targets, index: int) -> list[str]:
    pairs = zip(texts, targets.rows, strict=True)
    own = [text for text, row in pairs if row == [index] and isinstance(text, str) and text.strip()]
    return own[:: len(own) // _SAMPLE_PER_CLASS + 1]


def _spam_probabilities(texts: Sequence[str]) -> list[float]:
    arguments = ["predict", "-", "--from=jsonl", "--to=jsonl", "--all-probabilities"]
    output = _commands.run(arguments, b"".join(map(_records.text_line, texts)))
    return [_records.parse(line)[1]["probabilities"]["spam"] for line in output.stdout.encode().splitlines()]
