"""Runs the commands that learn templates, and that train and inspect models."""

import json
import os
import re
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from . import _batches, _columns, _commands, _java, _labels, _records
from ._commands import Output
from ._errors import ProcessError, RecordError, warn
from ._options import flags
from ._templates import Templates

_WHOLE_TEXTS = "--article-column="  # texts with the same title or URL are still separate articles
# A feature column that is called article or sure has no special meaning.
LABELLED_INPUT = ("-", "--from=jsonl", "--na-is-label", _WHOLE_TEXTS, "--sure-column=")
_WARNING = re.compile(r"^parasift: (.*)", re.MULTILINE)


@dataclass(frozen=True)
class Model:
    """The contents of a model file, and what it predicts."""

    content: bytes
    labels: list[str]
    multi_label: bool
    manifest: Mapping[str, str]
    encoder_folder: str | None = None
    feature_columns: tuple[str, ...] = ()
    thresholds: Mapping[str, float] = field(default_factory=dict)

    @staticmethod
    def read(file: str | os.PathLike[str]) -> Model:
        path = Path(file).expanduser().absolute()
        content = path.read_bytes()
        description = json.loads(_commands.run(["inspect", str(path), "--json"]).stdout)
        multi_label = description.get("multiLabel", False)
        labels, manifest = description["labels"], description["manifest"]
        features, thresholds = tuple(description["featureColumns"]), description["thresholds"]
        return Model(content, labels, multi_label, manifest, description.get("encoderFolder"), features, thresholds)

    @staticmethod
    def built_in() -> Model:
        with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
            _commands.communicate([*_java.model_command("BuiltInModelWriter"), "model.psm"], b"", cwd=folder)
            return Model.read(Path(folder, "model.psm"))

    @staticmethod
    def of_training(file: Path, multi_label: bool, feature_columns: tuple[str, ...]) -> Model:
        """Describes a new model by the files that train wrote next to it, which saves starting Java again."""
        metrics = json.loads(file.with_suffix(".metrics.json").read_bytes())
        manifest = json.loads(file.with_suffix(".manifest.json").read_bytes())
        labels = list(metrics["perLabel" if multi_label else "labels"])
        return Model(file.read_bytes(), labels, multi_label, manifest, feature_columns=feature_columns)


def with_manifest_entry(content: bytes, key: str, value: str) -> bytes:
    """Returns the contents of a model file with an entry added to its manifest, or replaced."""
    with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
        file = Path(folder, "model.psm")
        file.write_bytes(content)
        command = _java.class_command("org.parasift.cli.internal.client.ManifestEditor", [file.name, key])
        _commands.communicate(command, value.encode(), cwd=folder)
        return file.read_bytes()


@dataclass(frozen=True)
class TrainedTopic:
    """The result of train_topic, which can be passed as the option ``model``.

    Attributes:
        path: The model file.
        summary: The recall that the filter aims at, and its cross-validated errors at several thresholds.
    """

    path: Path
    summary: str

    def __fspath__(self) -> str:
        return str(self.path)


@dataclass(frozen=True)
class CorrectedTopic(TrainedTopic):
    """The result of correct_topic, which can be passed as the option ``model``.

    The counts after the correction are cross-validated: each article is scored by a model that has not seen it.

    Attributes:
        relevant: The number of relevant articles.
        lost_before: How many of them the original filter drops.
        lost_after: How many of them the corrected filter drops.
        others: The number of off-topic articles.
        kept_before: How many of them the original filter keeps.
        kept_after: How many of them the corrected filter keeps.
    """

    relevant: int
    lost_before: int
    lost_after: int
    others: int
    kept_before: int
    kept_after: int


def learn_templates(
    texts: Iterable[str | None],
    sites: Iterable[_records.Site | None] | None = None,
    *,
    html: bool = False,
    model: str | os.PathLike[str] | None = None,
    markup_model: str | os.PathLike[str] | None = None,
    text_only: bool = False,
    threads: int | None = None,
    largest_record: int | str | None = None,
) -> Templates:
    """Finds the lines that recur on each site, and decides which of them are boilerplate. It needs no labels.

    Args:
        texts: Whole articles in any language. They are read once, into a temporary file.
        sites: The site, URL or metadata dict of each article. By default, a web page has the URL that it
            declares, and all other articles count as one site.
        html: Whether the texts are web pages.
        model: The model that will apply the templates; the built-in one by default.
        markup_model: The model for web pages; the built-in one by default.
        text_only: Whether to ignore the markup of web pages.
        threads: The number of threads.
        largest_record: The size above which an article is skipped, with a warning.
    """
    options = {
        "model": model,
        "markup_model": markup_model,
        "text_only": text_only,
        "threads": threads,
        "largest_record": largest_record,
    }
    with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
        corpus, table = Path(folder, "articles.jsonl"), Path(folder, "templates.csv")
        with corpus.open("wb") as file:
            file.writelines(_articles(texts, _columns.aligned(sites, texts), html))
        output = _commands.run(
            ["templates", "-", "--from=jsonl", _WHOLE_TEXTS, "--lenient", f"--output={table}", *flags(options)], corpus
        )
        templates = Templates(table.read_bytes())
    for message in _WARNING.findall(output.stderr):
        expected = "HTML converted to text" in message or (sites is None and "without a site" in message)
        if not expected:
            warn(message)
    return templates


def _articles(texts: Iterable[Any], sites: Iterable[object] | None, html: bool) -> Iterator[bytes]:
    """Yields a line for each text. That of a blank or missing text is empty, which the reader skips."""
    for position, (text, site) in enumerate(_batches.rows(texts, sites=sites)):
        try:
            record = _records.fields(text, site=site)
        except RecordError as error:
            raise RecordError(f"text at position {position}: {error}") from None
        if _columns.is_missing(text) or not text.strip():
            yield b"\n"
            continue
        if html:  # the reader recognizes a page by its first tag
            record["text"] = "<!DOCTYPE html>" + text.removeprefix("\ufeff")
        yield _records.line(record)


def train_topic(
    texts: Iterable[str | None],
    labels: Iterable[Any],
    output: str | os.PathLike[str],
    *,
    topic: str | None = None,
    titles: Iterable[str | None] | None = None,
    recall: float | None = None,
    model: str | os.PathLike[str] | None = None,
    vectors: str | os.PathLike[str] | None = None,
    seed: int | None = None,
) -> TrainedTopic:
    """Trains a model that keeps articles on your own topic instead of geopolitics, and still removes boilerplate.

    Args:
        texts: Whole articles: at least five on the topic and five on others, and better forty of each.
        labels: For each article, whether it is on the topic, or a label to compare with the topic.
        output: The model file to write.
        topic: The name of the topic and, unless the labels are True or False, the label of its articles.
        titles: The titles of the articles.
        recall: The fraction of on-topic articles to aim to keep; by default, the most that the examples support.
        model: The model that removes the boilerplate; the built-in one by default.
        vectors: A word2vec or fastText text file to use instead of the built-in vectors.
        seed: The random seed; 1 by default.
    """
    targets = _labels.read(labels)
    on_topic = _on_topic_class(targets, topic)
    names = ["on-topic" if on_topic in row else "off-topic" for row in targets.rows]
    path = Path(output).expanduser().absolute()
    options = {"output": path, "topic": topic, "recall": recall, "model": model, "vectors": vectors, "seed": seed}
    result = _commands.run(
        ["train-topic", "-", "--from=jsonl", _WHOLE_TEXTS, *flags(options)], _examples(texts, names, titles)
    )
    result.warn_about_skipped_texts()
    return TrainedTopic(path, result.summary)


def _on_topic_class(targets: _labels.Targets, topic: str | None) -> int:
    if topic in targets.classes:
        return targets.classes.index(topic)
    if targets.form == "single" and targets.classes == [False, True]:
        return 1
    found = ", ".join(map(repr, targets.classes[:20]))
    raise ValueError(f"the labels are {found} and topic is {topic!r} (expected False and True, or a label as topic)")


def correct_topic(
    texts: Iterable[str | None],
    relevant: Iterable[Any],
    output: str | os.PathLike[str],
    *,
    titles: Iterable[str | None] | None = None,
    model: str | os.PathLike[str] | None = None,
    seed: int | None = None,
) -> CorrectedTopic:
    """Corrects the topic filter, so that these articles come out as labelled, and similar ones follow.

    If most of the relevant articles are clearly on other topics, the filter is turned off instead, with a warning.

    Args:
        texts: Whole articles. One is enough, but relevant ones that the filter already keeps protect similar ones.
        relevant: For each article, True or "on-topic" to keep it, and False or "off-topic" to drop it.
        output: The model file to write.
        titles: The titles of the articles.
        model: The model to correct, which keeps any earlier corrections; the built-in one by default.
        seed: The random seed; 1 by default.
    """
    names = [_topic_label(label, position) for position, label in enumerate(_columns.values(relevant, "relevant"))]
    path = Path(output).expanduser().absolute()
    with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
        file = Path(folder, "model.psm")
        options = {"output": file, "model": model or "built-in", "seed": seed}
        result = _commands.run(
            ["train", "-", "--from=jsonl", _WHOLE_TEXTS, *flags(options)], _examples(texts, names, titles)
        )
        manifest = json.loads(Path(folder, "model.manifest.json").read_bytes())
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(file.read_bytes())
    result.warn_about_skipped_texts()
    if manifest.get("subject") == "any":
        warn(f"topic {manifest['fineTuning.topic']}")
    keys = ("relevant", "lostBefore", "lostAfter", "others", "keptBefore", "keptAfter")
    return CorrectedTopic(path, result.summary, *(int(manifest.get(f"topic.correction.{key}", 0)) for key in keys))


def _topic_label(label: Any, position: int) -> str:
    if _columns.is_missing(label) or label not in (True, False, "on-topic", "off-topic"):
        raise ValueError(f"relevant has {label!r} at position {position} (expected True, False, on-topic or off-topic)")
    return "on-topic" if label in (True, "on-topic") else "off-topic"


@dataclass(frozen=True)
class TrainedClassifier:
    """A model, the name of each class in it, what training printed, and the lines of its held-out predictions."""

    model: Model
    names: list[str]
    output: Output
    held_out: bytes


def train_classifier(
    records: Sequence[Mapping[str, object]], targets: _labels.Targets, options: Mapping[str, Any]
) -> TrainedClassifier:
    """Trains a model that keeps all classes apart. The options are the parameters of TextClassifier."""
    if (dropped := options["drop_label"]) is not None and dropped not in targets.classes:
        raise ValueError(f"drop_label is {dropped!r} (expected one of {targets.classes})")
    if unknown := [label for label in options["thresholds"] or () if label not in targets.classes]:
        raise ValueError(f"thresholds has the label {unknown[0]!r} (expected one of {targets.classes})")
    names = _labels.Names(targets.classes)
    used = {index for row in targets.rows for index in row}
    while True:
        try:
            trained = _train(records, targets, names.names, options)
        except ProcessError:
            if names.alias(names.doubtful()):
                continue
            raise
        names.adopt(trained.model.labels)
        lost = sorted(index for index in used if names.names[index] not in trained.model.labels)
        if not names.alias(lost):
            break
    trained.output.warn_about_skipped_texts()
    if lost:
        warn(
            f"no text remains for the labels {[targets.classes[index] for index in lost]}, so they are never predicted"
        )
    return replace(trained, names=names.names)


def _train(
    records: Sequence[Mapping[str, object]], targets: _labels.Targets, names: list[str], options: Mapping[str, Any]
) -> TrainedClassifier:
    name_of = dict(zip(targets.classes, names, strict=True))
    named = dict(options)
    if named["drop_label"] is not None:
        named["drop_label"] = name_of[named["drop_label"]]
    named["threshold"] = [f"{name_of[label]}={value}" for label, value in (named.pop("thresholds") or {}).items()]
    named["feature_column"] = features = named.pop("feature_columns")
    arguments = ["train", *LABELLED_INPUT, *flags(named)]
    if multi_label := targets.form != "single":
        arguments.append("--multi-label")
    data = labelled_lines(records, targets.form, [[names[index] for index in row] for row in targets.rows])
    with tempfile.TemporaryDirectory(prefix="parasift-") as folder:
        file, held_out = Path(folder, "model.psm"), Path(folder, "held-out.jsonl")
        output = _commands.run([*arguments, f"--output={file}", f"--predictions={held_out}"], data)
        predictions = held_out.read_bytes() if held_out.exists() else b""  # there is no file if no text was held out
        return TrainedClassifier(Model.of_training(file, multi_label, features), names, output, predictions)


def labelled_lines(records: Iterable[Mapping[str, object]], form: _labels.Form, labels: Iterable[list[str]]) -> bytes:
    """Returns the labelled data of a classifier."""
    rows = zip(records, labels, strict=True)
    return b"".join(_records.line({**record, "label": own[0] if form == "single" else own}) for record, own in rows)


def _examples(texts: Iterable[object], labels: Iterable[object], titles: Iterable[object] | None = None) -> bytes:
    lines = []
    for position, (text, label, title) in enumerate(_batches.rows(texts, labels=labels, titles=titles)):
        try:
            lines.append(_records.line({**_records.fields(text, title=title), "label": label}))
        except RecordError as error:
            raise RecordError(f"text at position {position}: {error}") from None
    return b"".join(lines)
