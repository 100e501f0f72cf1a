import itertools
import json
import os
import re
import shutil
from importlib import metadata

import pandas
import pytest

import parasift
from samples import BODY, FOOTBALL, PAGE, PROJECT, PROMO, SCRAPED, TALKS, about, command_line, lines, numbered


def test_clean_removes_boilerplate():
    result = parasift.clean(SCRAPED)
    assert lines(result.text) == lines(TALKS)
    assert (result.removed, result.outcome, result.topic) == (1, "usual", "on-topic")
    assert str(result) == result.text


def test_results_report_the_language():
    assert parasift.clean(SCRAPED).language == "en"
    assert parasift.clean("12:30 14:45").language == "und"


def test_wrongly_decoded_text_is_kept_with_the_cause():
    garbled = "Правительство открыло границу.\nЛюди ждали на мосту с утра.".encode().decode("latin-1")
    result = parasift.clean(garbled)
    assert (result.text, result.outcome) == (garbled, "wrong-charset")


def test_results_equal_those_of_the_command_line():
    texts = [file.read_text(encoding="utf-8") for file in sorted(PROJECT.glob("seeds/*.txt"))] + [FOOTBALL, PAGE]
    titles = [f"Title {number}" for number in range(len(texts))]
    records = "".join(json.dumps({"text": a, "title": b}) + "\n" for a, b in zip(texts, titles, strict=True))
    expected = map(json.loads, command_line("clean", "-", "--to=jsonl", stdin=records).splitlines())
    actual = [(result.text, result.topic_probability) for result in parasift.clean_many(texts, titles=titles)]
    assert len(actual) == 7
    assert actual == [(record["text"], record["parasift"]["topic_probability"]) for record in expected]


def test_classify_gives_a_prediction_per_paragraph():
    paragraphs = parasift.classify(SCRAPED)
    assert [paragraph.text for paragraph in paragraphs] == lines(SCRAPED)
    assert [(p.label, p.decision) for p in paragraphs] == [("on-topic", "KEEP")] * 3 + [("spam", "DROP")]
    assert all(0.5 < paragraph.probability <= 1 for paragraph in paragraphs)


@pytest.mark.parametrize("html", [PAGE, BODY, "\ufeff" + PAGE, '<?xml version="1.0"?>' + PAGE, " " * 5000 + PAGE])
def test_clean_html_extracts_pages_and_fragments(html):
    result = parasift.clean_html(html)
    assert lines(result.text) == lines(TALKS)
    assert result.title == (None if html == BODY else "Prisoners exchanged")


@pytest.mark.parametrize(
    ("declaration", "encoding", "text"),
    [
        ('<meta charset="windows-1251">', "cp1251", "Переговоры в Стамбуле"),
        ('<meta charset="shift_jis">', "shift_jis", "イスタンブールでの会談"),
        ('<meta charset="iso-8859-1">', "utf-8", "Gespräche in der Türkei"),
        ('<meta charset="iso-8859-1">', "cp1252", "Gespräche in der Türkei"),
        ("", "utf-16", "Talks 😀"),
        ("", "utf-8-sig", "Talks 😀"),
    ],
)
def test_the_charset_of_a_page_is_detected(declaration, encoding, text):
    page = f"<html><head>{declaration}<title>{text}</title></head><body><p>{text}</p></body></html>"
    result = parasift.clean_html(page.encode(encoding))
    assert (result.title, result.original.strip()) == (text, text)
    assert parasift.clean_html(page) == result


def test_a_page_in_an_undeclared_charset_is_refused():
    with pytest.raises(parasift.RecordError, match=r"page\.decode\('windows-1252'\)"):
        parasift.clean_html("<p>Gespräche in der Türkei</p>".encode("cp1252"))


def test_a_page_gives_the_result_of_the_command_line(tmp_path):
    file = tmp_path / "page.html"
    file.write_bytes(PAGE.replace("Turkey", "Türkiye").encode("utf-16"))
    expected = json.loads(command_line("clean", file, "--to=jsonl"))
    result = parasift.clean_html(file.read_bytes())
    assert "Türkiye" in result.text
    assert (result.text, result.topic_probability) == (expected["text"], expected["parasift"]["topic_probability"])


@pytest.mark.parametrize("html", [b"", "", None, " ", b"<html><script>load()</script>"])
def test_a_page_without_text_has_its_own_outcome(html):
    assert parasift.clean_html(html) == parasift.Cleaned("", outcome="no-text")


def test_html_without_closing_tags_is_parsed():
    assert [p.text for p in parasift.classify("<p>One &amp; two<p>Three", html=True)] == ["One & two", "Three"]


@pytest.mark.parametrize("text", ["", " \n", None, float("nan"), pandas.NA, "<html><script>load()</script>"])
def test_an_article_without_text_has_its_own_outcome(text):
    result = parasift.clean(text)
    assert (result.text.strip(), result.outcome, result.topic_probability) == ("", "no-text", None)


def test_the_title_is_evidence_of_the_topic():
    text = "The two sides met again on Monday and said that more meetings would follow in the coming weeks."
    titles = ["Iran and US resume nuclear talks as sanctions bite", "Striker and club near new football contract"]
    high, low = (parasift.clean(text, title=title).topic_probability for title in titles)
    assert high > low
    assert [result.topic_probability for result in parasift.clean_many([text] * 2, titles=titles)] == [high, low]


@pytest.mark.parametrize("options", [{"any_topic": True}, {"topic_threshold": 0}, {"keep_articles_with": "cup final"}])
def test_options_keep_an_off_topic_article(options):
    dropped = parasift.clean(FOOTBALL + PROMO, any_topic=False, model=None)
    assert (dropped.text, dropped.outcome, dropped.topic) == ("", "emptied", "off-topic")
    assert lines(parasift.clean(FOOTBALL + PROMO, **options).text) == lines(FOOTBALL)


def test_phrases_are_passed_as_text(monkeypatch):
    monkeypatch.setenv("LC_ALL", "C")
    with parasift.Cleaner(keep="--newsletter", drop=["@NATO allies", "Türkiye"]) as cleaner:
        result = cleaner.clean(SCRAPED.replace("Turkey", "Türkiye"))
    assert lines(result.text) == [lines(TALKS)[0], PROMO]


def test_a_model_with_other_labels_classifies_and_is_reloaded_when_it_changes(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for labels in ("fruit", "tool"), ("food", "hardware"):
        rows = [f"apple pear ripe {n},{labels[0]}\nhammer saw steel {n},{labels[1]}\n" for n in range(20)]
        (tmp_path / "data.csv").write_text("text,label\n" + "".join(rows))
        command_line("train", "data.csv", "-o", "own.psm")
        paragraphs = parasift.classify("ripe apple\nsteel hammer", model="own.psm")
        assert [(p.label, p.decision) for p in paragraphs] == [(label, "KEEP") for label in labels]
    with pytest.raises(parasift.RecordError, match="its labels: food, hardware"):
        parasift.clean("ripe apple", model=tmp_path / "own.psm")


@pytest.mark.parametrize("odd", ["\ud800", "\udc80", "\0", "😀", '"\\', "\x1b[0m", "\x7f"])
def test_unusual_characters_come_back_unchanged(odd):
    text = TALKS.replace("swap", f"swap{odd}")
    assert parasift.clean(text, title=odd).text == text
    assert [paragraph.text for paragraph in parasift.classify(text)] == lines(text)


def test_clean_many_reads_lazily():
    numbers = itertools.count()
    results = parasift.clean_many(numbered(number) for number in numbers)
    assert [result.text for result in itertools.islice(results, 3)] == [numbered(n) for n in range(3)]
    assert next(numbers) == 256


def test_abandoned_interleaved_and_nested_generators_get_their_own_answers():
    next(parasift.clean_many([FOOTBALL] * 300))
    texts = [numbered(number) for number in range(300)]
    nested = parasift.clean_many(parasift.clean(text).text for text in reversed(texts))
    pairs = [(a.text, b.text) for a, b in zip(parasift.clean_many(texts), nested, strict=True)]
    assert pairs == list(zip(texts, reversed(texts), strict=True))


def test_a_bad_record_is_raised_in_its_place_or_kept():
    results = parasift.clean_many([TALKS, b"bytes", TALKS])
    assert next(results).text == TALKS
    with pytest.raises(parasift.RecordError, match="position 1: the text is of type bytes"):
        next(results)
    kept = list(parasift.clean_many([7, TALKS, None], errors="keep"))
    assert [(result.text, result.outcome) for result in kept] == [(7, "error"), (TALKS, "usual"), ("", "no-text")]
    assert [result.outcome for result in parasift.clean_many([7], errors="keep")] == ["error"]


@pytest.mark.parametrize(
    ("arguments", "error", "message"),
    [
        ({"texts": TALKS}, TypeError, "texts is a str"),
        ({"texts": pandas.DataFrame({"text": [TALKS]})}, TypeError, "texts is a DataFrame"),
        ({"texts": [TALKS], "titles": "Talks"}, TypeError, "titles is a str"),
        ({"texts": [TALKS], "titles": []}, ValueError, "fewer titles than texts"),
        ({"texts": [TALKS], "sites": ["a", "b"]}, ValueError, "more sites than texts"),
        ({"texts": [TALKS], "errors": "skip"}, ValueError, "expected 'raise' or 'keep'"),
        ({"texts": [TALKS], "anytopic": True}, TypeError, "unknown option 'anytopic'"),
    ],
)
def test_wrong_arguments_are_named(arguments, error, message):
    with pytest.raises(error, match=message):
        list(parasift.clean_many(**arguments))


@pytest.mark.parametrize("dtype", [object, "string"])
@pytest.mark.parametrize("index", [[7, 3, 5], ["a", "a", "b"], pandas.MultiIndex.from_arrays([[1, 1, 2], [2, 1, 1]])])
def test_a_pandas_column_keeps_its_index_and_missing_values(dtype, index):
    table = pandas.DataFrame({"text": [TALKS, None, FOOTBALL], "title": [None, "A", "B"]}, index=index, dtype=dtype)
    result = parasift.clean_column(table["text"], titles=table["title"])
    assert result.index.equals(table.index)
    assert result["text"].fillna("missing").tolist() == [TALKS, "missing", ""]
    assert result["outcome"].tolist() == ["usual", "no-text", "emptied"]
    assert result["topic_probability"].isna().tolist() == [False, True, False]


def test_titles_are_aligned_with_a_pandas_column_by_index():
    titles = pandas.Series({1: "Football results", 2: "War in Ukraine"})
    result = parasift.clean_column(pandas.Series({2: FOOTBALL}), titles=titles)
    assert result["topic_probability"][2] == parasift.clean(FOOTBALL, title=titles[2]).topic_probability


def test_an_empty_pandas_column_gives_an_empty_frame():
    result = parasift.clean_column(pandas.Series([], dtype=object))
    assert (len(result), result.columns[0]) == (0, "text")


def test_the_version_is_that_of_the_project():
    version = re.search("<version>(.*?)(-SNAPSHOT)?<", (PROJECT / "pom.xml").read_text(encoding="utf-8"))[1]
    assert parasift.__version__ == metadata.version("parasift") == version


def guide_examples():
    return re.findall("(?s)```python\n(.*?)```", (PROJECT / "docs/guides/python.md").read_text(encoding="utf-8"))


def test_the_first_example_of_the_guide_keeps_an_article_on_any_topic(capsys):
    exec(guide_examples()[0], {"text": FOOTBALL + PROMO})
    assert capsys.readouterr().out.startswith(f"{FOOTBALL}\nremoved: {PROMO} because: ")


def test_the_examples_of_the_guide_run(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    articles = pandas.DataFrame({"id": ["a", "b"], "title": ["Talks", "Cup"], "text": [SCRAPED, FOOTBALL]})
    articles["url"] = "https://example.com/" + articles["id"]
    articles.to_csv("articles.csv")
    texts = about("sport", "sport", "sport", count=10) + about("food", "space", "food", count=10)
    pandas.DataFrame({"text": texts, "section": ["sport"] * 10 + ["other"] * 10}).to_csv("examples.csv")
    for name in "tickets.csv", "relevance.csv":
        shutil.copy(PROJECT / "docs/examples" / name, tmp_path)
    os.mkdir("articles")
    articles.to_json("articles/part.jsonl", orient="records", lines=True)
    names = {"text": SCRAPED, "title": "Talks", "html": PAGE.encode(), "texts": [SCRAPED]}
    with pytest.warns(parasift.ParasiftWarning, match="no site has 3 articles"):
        exec("\n".join(guide_examples()), names)
    assert names["articles"]["clean"].map(lines).tolist() == [lines(TALKS), lines(FOOTBALL)]
    assert names["classifier"].predict([FOOTBALL]).tolist() == ["sport"]
    assert [len(pandas.read_json(next((tmp_path / to).iterdir()), lines=True)) for to in ("clean", "dropped")] == [1, 1]


@pytest.mark.parametrize("count", [1, 64, 200, 300])
def test_the_texts_before_a_failure_of_their_source_are_cleaned(count):
    def texts():
        yield from [TALKS] * count
        raise EOFError("the download was cut off")

    results = parasift.clean_many(texts())
    assert len(list(itertools.islice(results, count))) == count
    with pytest.raises(EOFError, match="cut off"):
        next(results)
