import dataclasses
import json
import pickle
import threading
import warnings

import pytest

import parasift
from samples import FOOTBALL, PAGE, PROMO, SCRAPED, TALKS, command_line, lines

# Written by version 0.3.0: [Cleaned("story", 1), Paragraph("Menu", "spam", 0.9, "DROP")].
RELEASED_PICKLE = (
    b"(lp0\nccopy_reg\n_reconstructor\np1\n(cparasift._records\nCleaned\np2\nc__builtin__\nobject\np"
    b"3\nNtp4\nRp5\n(dp6\nVtext\np7\nVstory\np8\nsVremoved\np9\nI1\nsVoutcome\np10\nVusual\np11\nsVtopic\np"
    b"12\nVnot-checked\np13\nsVtopic_probability\np14\nNsVtitle\np15\nNsVerror\np16\nNsbag1\n(cparasi"
    b"ft._records\nParagraph\np17\ng3\nNtp18\nRp19\n(dp20\ng7\nVMenu\np21\nsVlabel\np22\nVspam\np23\nsVpr"
    b"obability\np24\nF0.9\nsVdecision\np25\nVDROP\np26\nsba."
)


@pytest.mark.parametrize("odd", ["", "😀𝒳😀", "é\ud83d", "\ud83d\ude00"])
@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\n\n"])
def test_offsets_are_indices_into_the_python_string(odd, line_end):
    first, second, third = lines(TALKS)
    text = line_end.join([f"{odd}{first}", f"{odd} {PROMO} {odd}", f"  {second}{odd}", third, PROMO + odd])
    result = parasift.clean(text)
    assert [span.text.strip() for span in result.spans] == [f"{odd} {PROMO} {odd}".strip(), PROMO + odd]
    assert all(text[span.start : span.end] == span.text for span in result.spans)
    assert result.removed == 2
    paragraphs = parasift.classify(text)
    assert [text[p.start : p.end] for p in paragraphs] == [line.strip() for line in lines(text)]


def test_the_spans_and_the_text_give_the_original():
    text = f"{PROMO} 😀\n\n{TALKS}{PROMO}\n"
    assert parasift.clean(text).original == text


@pytest.mark.parametrize("html", [True, False])
def test_offsets_into_html_refer_to_the_extracted_text(html):
    page = PAGE.replace("Home", "Home 😀")
    result = next(parasift.clean_many([page], html=html))
    assert lines(result.original) == ["Home 😀 World", *lines(TALKS), "Terms of use"]
    assert [result.original[span.start : span.end].strip() for span in result.spans] == [
        "Home 😀 World",
        "Terms of use",
    ]
    assert [result.original[p.start : p.end] for p in parasift.classify(page, html=html)] == lines(result.original)


def test_offsets_include_the_whitespace_that_a_model_for_whole_texts_ignores(tmp_path):
    rows = [{"text": f"{words}\nnumber {n}", "label": words} for words in ("apple", "hammer") for n in range(5)]
    records = "".join(json.dumps(row) + "\n" for row in rows)
    command_line("train", "-", "--trainer=naive-bayes", "-o", tmp_path / "whole.psm", stdin=records)
    with parasift.Cleaner(model=tmp_path / "whole.psm") as cleaner:
        [paragraph] = cleaner.classify("\n  apple 😀\nnumber \n")
    assert (paragraph.start, paragraph.end, paragraph.reason) == (3, 17, "most probable label")


def test_paragraphs_and_spans_have_the_reasons_of_the_command_line(tmp_path):
    [span] = parasift.clean(SCRAPED).spans
    log = json.loads(command_line("clean", "-", "-o", tmp_path / "out.txt", "--removed", "-", stdin=SCRAPED))
    assert span.reason == log["spans"][0]["reason"]
    assert [p.reason for p in parasift.classify(SCRAPED)] == ["unlikely to be boilerplate"] * 3 + [span.reason]
    assert {span.reason for span in parasift.clean(FOOTBALL).spans} == {"article is off-topic"}


def test_a_paragraph_says_when_a_rule_kept_it():
    with parasift.Cleaner(keep="NATO", keep_at_least=0.99) as cleaner:
        reasons = [paragraph.reason for paragraph in cleaner.classify(SCRAPED)]
    assert reasons[2:] == ["phrase: NATO", "too little of the article would remain"]


def test_paragraphs_have_all_probabilities():
    for paragraph in parasift.classify(SCRAPED):
        assert list(paragraph.probabilities) == ["on-topic", "spam"]
        assert paragraph.probabilities[paragraph.label] == paragraph.probability
        assert sum(paragraph.probabilities.values()) == pytest.approx(1, abs=1e-5)


def test_batches_have_spans_unless_they_are_declined():
    [result] = parasift.clean_many([SCRAPED])
    assert result.spans == parasift.clean(SCRAPED).spans
    [quick] = parasift.clean_many([SCRAPED], spans=False)
    assert (quick, quick.spans) == (result, ())
    with pytest.raises(AttributeError, match="without spans"):
        _ = quick.original


def test_classify_many_equals_single_calls():
    texts = [SCRAPED, None, FOOTBALL]
    many = parasift.classify_many(iter(texts), titles=["Talks", None, "Cup"])
    single = [parasift.classify(SCRAPED, title="Talks"), [], parasift.classify(FOOTBALL, title="Cup")]
    assert [list(map(vars, paragraphs)) for paragraphs in many] == [list(map(vars, row)) for row in single]
    with pytest.raises(parasift.RecordError, match="position 1: the text is of type int"):
        list(parasift.classify_many([TALKS, 7]))


def test_results_equal_those_built_with_the_earlier_constructors():
    result = parasift.clean(SCRAPED)
    built = parasift.Cleaned(result.text, 1, "usual", "on-topic", result.topic_probability, None, None)
    paragraph = parasift.classify(SCRAPED)[-1]
    assert {result, paragraph} == {built, parasift.Paragraph(PROMO, "spam", paragraph.probability, "DROP")}


def test_results_can_be_pickled_and_written_as_json():
    for result in parasift.clean(SCRAPED), parasift.classify(SCRAPED)[-1]:
        assert vars(pickle.loads(pickle.dumps(result))) == vars(result)
        assert PROMO in json.dumps(vars(result))
        assert vars(type(result)(**dataclasses.asdict(result))) == vars(result)


def test_pickles_of_the_last_release_load():
    result, paragraph = pickle.loads(RELEASED_PICKLE)
    assert (result, result.spans) == (parasift.Cleaned("story", 1), ())
    assert repr(paragraph) == repr(parasift.Paragraph("Menu", "spam", 0.9, "DROP"))


@pytest.fixture
def issued(monkeypatch):
    """The warnings of a program that has not been warned yet."""
    monkeypatch.setattr(parasift._cleaner, "_off_topic_warning", threading.Lock())
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        yield caught


@pytest.mark.parametrize("clean", [parasift.clean, lambda text: parasift.clean_column([text] * 2)])
def test_the_topic_filter_warns_once_at_the_line_of_the_caller(issued, clean):
    clean(SCRAPED)
    clean(PROMO + "\n" + PROMO)
    assert issued == []
    clean(FOOTBALL)
    clean(FOOTBALL)
    [warning] = issued
    assert (warning.category, warning.filename) == (parasift.OffTopicWarning, __file__)
    assert "any_topic=True" in str(warning.message)


@pytest.mark.parametrize("options", [{"any_topic": False}, {"topic_threshold": 0.5}, {"keep_articles_with": "Iraq"}])
def test_a_topic_option_prevents_the_warning(issued, options):
    assert parasift.clean(FOOTBALL, **options).text == ""
    assert pickle.loads(pickle.dumps(parasift.Cleaner(**options))).clean(FOOTBALL).text == ""
    assert issued == []
