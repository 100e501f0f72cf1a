"""The results of cleaning and classifying."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, Literal, NamedTuple


class Span(NamedTuple):
    """A removed paragraph or segment of one, together with the line breaks or spaces that were removed with it.

    Attributes:
        start: The index of its first character in the input or, for HTML, in the extracted text.
        end: The index after its last character.
        text: The removed text.
        reason: A phrase such as "repeats earlier text" or "article is off-topic".
    """

    start: int
    end: int
    text: str
    reason: str


class Prediction(NamedTuple):
    """What a TextClassifier predicts for a labelled text. With several labels per text, the last three are lists.

    Attributes:
        position: The index of the text in X, from 0.
        label: Its label in y.
        predicted: The predicted label.
        probability: The probability of the predicted label.
    """

    position: int
    label: Any
    predicted: Any
    probability: Any


@dataclass(frozen=True)
class TopicCounts:
    """What cleaning does with articles that are labelled as a whole. One is kept if any of its text remains.

    Attributes:
        relevant: The number of articles labelled on-topic.
        lost: How many of them are emptied.
        others: The number of articles labelled off-topic.
        kept: How many of them are kept.
        threshold: The model's topic threshold; None if the filter is off.
        by_threshold: For several topic thresholds, the pair of lost and kept.
    """

    relevant: int
    lost: int
    others: int
    kept: int
    threshold: float | None
    by_threshold: dict[float, tuple[int, int]]


class Evaluation(list[Prediction]):
    """The predictions for test texts, the most confident errors first.

    Attributes:
        topic: The counts for labels on whole articles; otherwise None.
    """

    def __init__(self, predictions: Iterable[Prediction], topic: TopicCounts | None = None) -> None:
        super().__init__(predictions)
        self.topic = topic


@dataclass(frozen=True)
class Comparison:
    """The result of a.compare(b, X, y), in which a is called A and b is called B.

    Attributes:
        conclusion: A sentence that says which is significantly better, or why that is undecided.
        metric: Which F1 is compared, such as "macro F1" or, with several labels per text, "micro F1".
        f1: That of A and of B.
        interval: The 95% confidence interval of B's F1 minus A's.
        p_value: The result of a permutation test of the difference.
        topic: The counts of A and of B for labels on whole articles; otherwise None.
    """

    conclusion: str
    metric: str
    f1: tuple[float, float]
    interval: tuple[float, float]
    p_value: float
    topic: tuple[TopicCounts, TopicCounts] | None = None


@dataclass(frozen=True)
class Cleaned:
    """A cleaned article.

    Attributes:
        text: The text that remains; for HTML with markdown=True, as Markdown. A failed article keeps its input.
        removed: The number of paragraphs and segments removed; 0 only if the text is unchanged.
        outcome: As in JSONL output, or "usual", "no-text" or "error".
        topic: "on-topic", "review", "off-topic" or "not-checked".
        topic_probability: None if the topic was not checked.
        title: The title that a web page declares.
        error: The cause if the outcome is "error".
        spans: What was removed, in order; empty with spans=False. Equality ignores it.
        language: The detected language, such as "en", or "und" if it is unknown. Equality ignores it.
    """

    text: str
    removed: int = 0
    outcome: str = "usual"
    topic: str = "not-checked"
    topic_probability: float | None = None
    title: str | None = None
    error: str | None = None
    spans: tuple[Span, ...] = field(default=(), compare=False, repr=False, kw_only=True)
    language: str = field(default="und", compare=False, kw_only=True)

    @property
    def original(self) -> str:
        """The text before cleaning, which offsets refer to. For HTML, it is the extracted text."""
        if len(self.spans) != self.removed:
            raise AttributeError("a result without spans has no original text")
        if isinstance(extracted := vars(self).get("_extracted"), str):
            return extracted
        pieces, kept_start, removed = [], 0, 0
        for span in self.spans:
            kept_end = span.start - removed
            pieces += [self.text[kept_start:kept_end], span.text]
            kept_start, removed = kept_end, removed + len(span.text)
        return "".join(pieces) + self.text[kept_start:]

    def __str__(self) -> str:
        return self.text


@dataclass(frozen=True, init=False)
class Paragraph:
    """The prediction for a paragraph. Equality compares the first four attributes.

    Attributes:
        text: The paragraph, without the whitespace around it.
        label: The predicted label, unless a phrase decided.
        probability: The probability of that label; 1 if a phrase decided.
        decision: What cleaning does with it. Paragraphs marked for review are kept. A kept one may lose segments.
        start: The index of its first character in the input or, for HTML, in the extracted text.
        end: The index after its last character.
        reason: Why it has this decision, such as "repeats earlier text" or "unlikely to be boilerplate".
        probabilities: The model's probability for each label.
    """

    text: str
    label: str
    probability: float
    decision: Literal["KEEP", "REVIEW", "DROP"]
    start: int = field(default=0, compare=False, kw_only=True)
    end: int = field(default=0, compare=False, kw_only=True)
    reason: str = field(default="", compare=False, kw_only=True)
    probabilities: dict[str, float] = field(default_factory=dict, compare=False, kw_only=True)

    # The generated constructor would show "<factory>" as a default, which tools that parse signatures reject.
    def __init__(
        self,
        text: str,
        label: str,
        probability: float,
        decision: Literal["KEEP", "REVIEW", "DROP"],
        *,
        start: int = 0,
        end: int = 0,
        reason: str = "",
        probabilities: dict[str, float] | None = None,
    ) -> None:
        vars(self).update(text=text, label=label, probability=probability, decision=decision)
        vars(self).update(start=start, end=end, reason=reason, probabilities=probabilities or {})

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update({"probabilities": {}, **state})  # pickles of version 0.3 have no probabilities
