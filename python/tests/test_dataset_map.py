"""clean_column inside the map methods of Hugging Face datasets."""

import datasets
import pytest

import parasift
from samples import BODY, PAGE, PROMO, SCRAPED, TALKS

OWN = {
    "title": ["Talks", "Swap"],
    "language": ["English", None],
    "topic": [3, 4],
    "topic_probability": ["high", "low"],
    "error": [404, None],
    "outcome": [True, False],
    "removed": ["no", "no"],
    "spans": [[1], []],
    "url": ["https://a.example/1", "https://a.example/2"],
}
# How to prepare a dataset, and the further arguments of map.
WAYS = {
    "plain": (lambda dataset: dataset, {}),
    "processes": (lambda dataset: dataset, {"num_proc": 2}),
    "numpy": (lambda dataset: dataset.with_format("numpy"), {}),
    "streaming": (datasets.Dataset.to_iterable_dataset, {}),
}

pytestmark = pytest.mark.filterwarnings("ignore:.*multi-threaded:DeprecationWarning")


def cleaning(**options):
    return lambda batch: parasift.clean_column(batch["text"], **options)


def mapped(columns, function, **arguments):
    return datasets.Dataset.from_dict(columns).map(function, batched=True, **arguments)


@pytest.mark.parametrize("way", WAYS)
def test_only_the_text_is_replaced(way):
    prepare, arguments = WAYS[way]
    dataset = prepare(datasets.Dataset.from_dict({"text": [SCRAPED, TALKS], **OWN}))
    rows = list(dataset.map(cleaning(spans=True), batched=True, **arguments).with_format(None))
    result = {name: [row[name] for row in rows] for name in rows[0]}
    added = parasift.clean_column([SCRAPED, TALKS], spans=True)
    assert added.pop("text") == [TALKS, TALKS]
    assert result == {"text": [TALKS, TALKS], **OWN, **{f"parasift_{name}": added[name] for name in added}}


def test_names_that_the_dataset_lacks_have_no_prefix():
    result = mapped({"text": [PAGE], "language": ["English"]}, cleaning(html=True))[0]
    assert (result["title"], result["outcome"], result["language"]) == ("Prisoners exchanged", "usual", "English")
    assert [name for name in result if name.startswith("parasift_")] == ["parasift_language"]


@pytest.mark.parametrize("way", ["plain", "streaming"])
def test_a_removed_column_frees_its_name(way):
    dataset = WAYS[way][0](datasets.Dataset.from_dict({"text": [PAGE], "title": ["Own"]}))
    [row] = dataset.map(cleaning(html=True), batched=True, remove_columns=["text", "title"])
    assert row["title"] == "Prisoners exchanged" and "parasift_title" not in row


@pytest.mark.parametrize(
    ("function", "arguments"),
    [
        (parasift.clean_column, {"input_columns": "text"}),
        (lambda batch: {**parasift.clean_column(map(str.lstrip, batch["text"])), "year": [2020]}, {}),
    ],
)
def test_the_title_is_kept_however_the_function_is_written(function, arguments):
    result = mapped({"text": [SCRAPED], "title": ["Own"]}, function, **arguments)[0]
    assert (result["text"], result["title"]) == (TALKS, "Own")


def test_the_function_finds_a_column_without_its_prefix():
    def function(batch):
        result = parasift.clean_column(batch["text"], html=True)
        assert "title" in result and result["title"] == result.get("title") == ["Prisoners exchanged"]
        del result["language"]
        return {"headline": result.pop("title"), **result}

    result = mapped({"text": [PAGE], "title": ["Own"], "language": ["English"]}, function)[0]
    assert (result["headline"], result["title"], result["language"]) == ("Prisoners exchanged", "Own", "English")
    assert not any(name.startswith("parasift_") for name in result)


def test_the_first_title_and_error_may_follow_a_default_batch():
    pages = [None] * 1000 + [PAGE, PAGE * 100]
    result = mapped({"text": pages}, cleaning(html=True, errors="keep", largest_record=10_000))
    assert result["title"][999:] == [None, "Prisoners exchanged", None]
    assert [error is None for error in result["error"][999:]] == [True, True, False]
    assert result[1001]["text"] == PAGE * 100


@pytest.mark.parametrize("processes", [None, 2])
def test_the_types_do_not_depend_on_the_first_batch(processes):
    def function(batch):
        return parasift.clean_column(batch["raw"], spans=True, errors="keep", largest_record=10_000)

    texts = [None, SCRAPED, None, TALKS * 100]
    result = mapped({"raw": texts}, function, batch_size=1, num_proc=processes, remove_columns="raw")
    assert result.features == parasift.clean_column(result["text"], spans=True).features
    assert result["text"][:] == [None, TALKS, None, TALKS * 100]
    assert result[1]["spans"][0]["text"] == PROMO


def test_the_types_of_a_pandas_batch_do_not_depend_on_the_first_one():
    dataset = datasets.Dataset.from_dict({"text": [None, PAGE, PAGE * 100]}).with_format("pandas")
    function = cleaning(html=True, spans=True, errors="keep", largest_record=10_000)
    result = dataset.map(function, batched=True, batch_size=1).to_dict()
    assert result["title"] == [None, "Prisoners exchanged", None]
    assert [error is None for error in result["error"]] == [True, True, False]
    assert [bool(spans) for spans in result["spans"]] == [False, True, False]


@pytest.mark.parametrize("column", ["text", "page"])
def test_a_failed_page_of_bytes_stays_in_its_column(column):
    def function(batch):
        return parasift.clean_column(batch[column], html=True, errors="keep", largest_record=10_000)

    large = b"\xff" + BODY.encode() * 100
    result = mapped({column: [PAGE.encode(), large]}, function, batch_size=1)[1]
    assert (result[column], result["outcome"]) == (large, "error")


def test_a_generator_of_examples_gets_the_usual_result():
    def examples():
        yield {"title": "Own", "type": type(parasift.clean_column([TALKS])).__name__}

    dataset = datasets.IterableDataset.from_generator(examples).map(lambda row: row)
    assert [row["type"] for row in dataset] == ["dict"]
