import subprocess
import sys

import datasets
import pandas
import polars
import pyarrow
import pytest

import parasift
from samples import FOOTBALL, PAGE, PROMO, SCRAPED, TALKS

NAMES = ["text", "removed", "outcome", "topic", "topic_probability", "title", "error", "language"]
HALF_EMOJI_PAGE = PAGE.replace(
    "<title>Prisoners exchanged</title>",
    '<script type="application/ld+json">{"@type": "NewsArticle", "headline": "Talks \\ud83d"}</script>',
)

# How to make a column, the type of the result, and how to convert that to a dict of lists.
KINDS = {
    "list": (list, dict, dict),
    "generator": (iter, dict, dict),
    "polars": (polars.Series, polars.DataFrame, lambda frame: frame.to_dict(as_series=False)),
    "arrow": (pyarrow.array, pyarrow.Table, pyarrow.Table.to_pydict),
    "chunked": (lambda items: pyarrow.chunked_array([items]), pyarrow.Table, pyarrow.Table.to_pydict),
    "datasets": (
        lambda items: datasets.Dataset.from_dict({"column": items})["column"],
        datasets.Dataset,
        datasets.Dataset.to_dict,
    ),
}


@pytest.mark.parametrize("kind", KINDS)
def test_a_column_gives_a_table_of_its_library_and_keeps_nulls(kind):
    column, table_type, to_dict = KINDS[kind]
    table = parasift.clean_column(column([SCRAPED, None, FOOTBALL]), titles=column([None, "A", "Cup"]), spans=True)
    assert type(table) is table_type
    result = to_dict(table)
    assert list(result) == [*NAMES, "spans"]
    assert result["text"] == [TALKS, None, ""]
    assert result["removed"] == [1, 0, 3]
    assert result["topic_probability"][1:] == [None, parasift.clean(FOOTBALL, title="Cup").topic_probability]
    reason = parasift.clean(SCRAPED).spans[0].reason
    span = {"start": len(TALKS), "end": len(SCRAPED), "text": PROMO, "reason": reason}
    assert result["spans"][:2] == [[span], []]


@pytest.mark.parametrize("kind", ["list", "polars", "arrow", "datasets"])
def test_an_empty_column_gives_all_columns(kind):
    column, _, to_dict = KINDS[kind]
    assert to_dict(parasift.clean_column(column([]))) == {name: [] for name in NAMES}


def test_a_pandas_frame_has_spans_only_on_request():
    assert list(parasift.clean_column(pandas.Series([SCRAPED])).columns) == NAMES
    assert parasift.clean_column(pandas.Series([SCRAPED]), spans=True)["spans"][0][0]["text"] == PROMO


def test_pandas_keeps_lone_surrogates():
    assert parasift.clean_column(pandas.Series([HALF_EMOJI_PAGE]), html=True)["title"][0] == "Talks \ud83d"
    text = TALKS.replace("swap", "swap\ud83d")
    assert parasift.clean_column(pandas.Series([text, None], dtype=object), errors="keep")["text"][0] == text


@pytest.mark.parametrize("kind", ["polars", "arrow"])
def test_typed_tables_replace_what_they_cannot_store(kind):
    column, _, to_dict = KINDS[kind]
    assert to_dict(parasift.clean_column(column([HALF_EMOJI_PAGE.encode()]), html=True))["title"] == ["Talks \ufffd"]
    failed = to_dict(parasift.clean_column(column([7]), errors="keep"))
    assert (failed["text"], failed["error"]) == ([None], ["the text is of type int (expected str)"])


@pytest.mark.parametrize("table", [polars.DataFrame, pyarrow.table, datasets.Dataset.from_dict])
def test_a_whole_table_is_refused(table):
    with pytest.raises(TypeError, match="expected a list or column"):
        parasift.clean_column(table({"text": [TALKS]}))


def test_a_list_needs_no_other_library():
    script = """import sys, parasift
assert parasift.clean_column([None])["outcome"] == ["no-text"]
assert not {"pandas", "polars", "pyarrow", "datasets", "numpy", "sklearn"} & set(sys.modules)"""
    subprocess.run([sys.executable, "-c", script], check=True)
