"""Boilerplate inside a line."""

import parasift

STORY = (
    "Armenia and Azerbaijan resumed talks on their disputed border on Tuesday, a week after both armies pulled heavy "
    "weapons back from a valley where shelling killed nine soldiers in the spring. The two foreign ministers met for "
    "five hours and agreed to set up a joint commission that will mark the first 40 kilometres of the frontier "
    "\U0001f600 by the end of the year. Azerbaijan wants a road to its exclave of Nakhchivan that is free of customs "
    "checks, a demand that Armenia says would breach its sovereignty. Russia, which once led the mediation, was not "
    "invited."
)
FOOTER = (
    " Sign up for our daily newsletter to get the top stories delivered to your inbox."
    " Copyright 2026 Example News. All rights reserved."
)
TEXT = STORY + FOOTER


def test_every_removed_segment_is_a_span() -> None:
    result = parasift.clean(TEXT)
    assert result.text == STORY
    assert result.removed == len(result.spans) > 1
    assert "".join(TEXT[span.start : span.end] for span in result.spans) == FOOTER
    assert all(span.reason for span in result.spans)
    assert result.original == TEXT
    assert parasift.clean_column([TEXT])["removed"] == [result.removed]


def test_whole_lines_keeps_segments() -> None:
    result = parasift.clean(TEXT, whole_lines=True)
    assert (result.text, result.removed) == (TEXT, 0)


def test_classify_gives_one_prediction_per_line() -> None:
    [paragraph] = parasift.classify(TEXT)
    assert (paragraph.start, paragraph.end) == (0, len(TEXT))
    assert paragraph.decision != "DROP"
