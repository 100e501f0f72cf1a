import os
import pickle

import pandas
import pytest
from datatrove.data import Document

import parasift
from parasift.datatrove import ParasiftFilter
from samples import SUBJECTS, TALKS, about, command_line, lines

# Long enough to be learned as a footer even with a low spam score.
FOOTER = "Our correspondents report from the capitals of forty countries on five continents."
# The model alone keeps this line, so only a template removes it.
SENTENCE = lines(TALKS)[-1]
STORIES = [text.replace(". ", ".\n") for text in about(*SUBJECTS, count=12)]
TEXTS = [f"{story}\n{FOOTER}" for story in STORIES]
URLS = [f"https://www.a.example/{number}" for number in range(len(TEXTS))]


def table(decision, site="a.example"):
    return f'site,line,decision\n{site},"{SENTENCE}",{decision}\n'


def counted(templates):
    return [(row.site, row.line, row.articles, row.site_articles, row.decision) for row in templates.rows]


@pytest.fixture(scope="module")
def learned():
    return parasift.learn_templates(iter(TEXTS), iter(URLS))


def test_learning_finds_the_footer_of_a_site(learned):
    assert counted(learned) == [("a.example", FOOTER, 12, 12, "drop")]
    assert pandas.DataFrame(learned.rows)["fraction"].tolist() == [1]


def test_the_saved_file_is_that_of_the_command_line(learned, tmp_path):
    pandas.DataFrame({"url": URLS, "text": TEXTS}).to_csv(tmp_path / "articles.csv", index=False)
    command_line("templates", tmp_path / "articles.csv", "-o", tmp_path / "expected.csv")
    learned.save(tmp_path / "saved.csv")
    assert (tmp_path / "saved.csv").read_bytes() == (tmp_path / "expected.csv").read_bytes()


@pytest.mark.usefixtures("temporary_folder")
def test_learned_templates_apply_to_their_site_and_give_the_reason(learned):
    with parasift.Cleaner(templates=learned, any_topic=True) as cleaner:
        own, other = cleaner.clean_many([TALKS + FOOTER] * 2, sites=["a.example", "b.example"])
        paragraph = cleaner.classify(TALKS + FOOTER, site=URLS[0])[-1]
    assert [(span.text.strip(), span.reason) for span in own.spans] == [(FOOTER, "in 12 of 12 articles of this site")]
    assert (paragraph.decision, paragraph.reason) == ("DROP", "in 12 of 12 articles of this site")
    assert not any("this site" in span.reason for span in other.spans)


def test_templates_and_their_cleaners_can_be_pickled(learned):
    assert pickle.loads(pickle.dumps(learned)) == learned
    templates = parasift.Templates(table("drop").encode())
    cleaner = pickle.loads(pickle.dumps(parasift.Cleaner(templates=templates, any_topic=True)))
    assert SENTENCE not in cleaner.clean(TALKS, site="a.example").text


def test_other_templates_get_another_process():
    for decision, removed in ("drop", 1), ("keep", 0):
        templates = parasift.Templates(table(decision).encode())
        assert parasift.clean(TALKS, site="a.example", templates=templates, any_topic=True).removed == removed


def test_an_edited_file_is_read_again(tmp_path):
    file = tmp_path / "templates.csv"
    for time, decision, removed in (1, "drop", [1, 0]), (2, "keep", [0, 0]):
        file.write_text(table(decision))
        os.utime(file, (time, time))
        result = parasift.clean_column([TALKS] * 2, sites=[URLS[0], "b.example"], templates=file, any_topic=True)
        assert result["removed"] == removed


def test_a_batch_warns_if_the_templates_do_not_fit_its_sites():
    with parasift.Cleaner(templates=parasift.Templates(table("drop").encode()), any_topic=True) as cleaner:
        fitting = cleaner.clean_many([TALKS, None], sites=["a.example", None])
        assert next(fitting).removed == 1
        with pytest.warns(parasift.ParasiftWarning, match="none of its sites is in the input.*a.example.*b.example"):
            cleaner.clean_column([TALKS] * 2, sites=["c.example", "https://b.example/1"])
        with pytest.warns(parasift.ParasiftWarning, match="not applied to 2 articles without a site"):
            list(cleaner.classify_many([TALKS] * 2))
        assert [result.outcome for result in fitting] == ["no-text"]


def test_single_texts_warn_once_if_the_templates_do_not_fit():
    with parasift.Cleaner(templates=parasift.Templates(table("drop").encode()), any_topic=True) as cleaner:
        assert cleaner.clean("", site="b.example").outcome == "no-text"
        with pytest.warns(parasift.ParasiftWarning, match="none of its sites is in the input.*b.example"):
            cleaner.clean(TALKS, site="b.example")
        with pytest.warns(parasift.ParasiftWarning, match="not applied to 1 article without a site"):
            cleaner.classify(TALKS)
        assert [cleaner.clean(TALKS, site=site).removed for site in ("c.example", None, "a.example")] == [0, 0, 1]


def test_a_garbled_file_is_reported_once(tmp_path):
    file = tmp_path / "garbled.csv"
    file.write_text("line,decision\n" + "Notre café est ouvert,drop\n".encode().decode("cp1252"), encoding="utf-8")
    with pytest.warns(parasift.ParasiftWarning, match=r"garbled\.csv:2: looks like UTF-8"):
        parasift.clean(TALKS, templates=file, any_topic=True)
    parasift.clean_column([TALKS], templates=file, any_topic=True)


def test_a_site_may_be_an_archived_url_or_metadata():
    forms = [
        "https://web.archive.org/web/20250301080000/https://a.example/1",
        {"sourceURL": "https://a.example/2", "statusCode": 200},
        {"source": "https://a.example/3"},
        {"text": TALKS, "metadata": {"url": "https://a.example/4"}},
        {"url": "https://news.google.com/rss/articles/CBMiAAAA", "source": "a.example"},
        {"url": None, "domain": "a.example"},
    ]
    templates = parasift.learn_templates(TEXTS, forms * 2)
    assert counted(templates) == [("a.example", FOOTER, 12, 12, "drop")]
    results = parasift.clean_many([TALKS + FOOTER] * len(forms), sites=forms, templates=templates, any_topic=True)
    assert {span.reason for result in results for span in result.spans} == {"in 12 of 12 articles of this site"}


def test_an_invalid_file_or_value_is_named(tmp_path):
    (tmp_path / "bad.csv").write_text(table("maybe"))
    with pytest.raises(parasift.ProcessError, match=r"bad\.csv:2: .*maybe"):
        parasift.clean(TALKS, templates=tmp_path / "bad.csv")
    with pytest.raises(TypeError, match="templates is a list"):
        parasift.clean(TALKS, templates=[FOOTER])
    with pytest.raises(parasift.ProcessError, match="--drop-threshold"):
        parasift.clean(TALKS, drop_threshold=2)


def test_the_drop_threshold_applies():
    assert parasift.clean(TALKS, any_topic=True).removed == 0
    assert parasift.clean(TALKS, any_topic=True, drop_threshold=0).removed == 3


def test_the_datatrove_step_selects_templates_by_url():
    step = ParasiftFilter(templates=parasift.Templates(table("drop").encode()), drop_threshold=0.99, any_topic=True)
    own, other = step.run(Document(TALKS, url, metadata={"url": url}) for url in [URLS[0], "https://b.example/1"])
    assert (SENTENCE in own.text, SENTENCE in other.text) == (False, True)


@pytest.mark.usefixtures("temporary_folder")
def test_texts_without_sites_count_as_one_site_and_missing_ones_are_skipped():
    formula = "=== Write to the editors of the paper ==="
    templates = parasift.learn_templates([None, " ", *(f"{story}\n{formula}" for story in STORIES)])
    assert counted(templates) == [("", formula, 12, 12, "drop")]


def test_pandas_sites_are_aligned_by_index():
    sites = pandas.Series(["a.example"] * 9 + ["b.example", "c.example", "d.example"])
    texts = pandas.Series(TEXTS[:9] + STORIES[9:])
    assert counted(parasift.learn_templates(texts, sites[::-1])) == [("a.example", FOOTER, 9, 9, "drop")]


def test_pages_have_the_site_that_they_declare():
    pages = [
        f'<link rel="canonical" href="{url}"><article>' + "".join(f"<p>{line}</p>" for line in lines(text))
        for text, url in zip(TEXTS, URLS, strict=True)
    ]
    templates = parasift.learn_templates(pages, html=True)
    assert counted(templates) == [("a.example", FOOTER, 12, 12, "drop")]
    [span] = [s for s in parasift.clean_html(pages[0], templates=templates, any_topic=True).spans if FOOTER in s.text]
    assert span.reason == "in 12 of 12 articles of this site"


def test_learning_reports_the_position_of_a_bad_text():
    with pytest.raises(parasift.RecordError, match="position 1: the text is of type int"):
        parasift.learn_templates([TALKS, 3])
    with pytest.raises(ValueError, match="fewer sites than texts"):
        parasift.learn_templates(TEXTS, ["a.example"])
    with pytest.warns(parasift.ParasiftWarning, match="position 2"):
        parasift.learn_templates([TALKS, None, TALKS * 99, *TEXTS], largest_record="8k")


def test_learning_warns_about_missing_sites_and_too_few_articles():
    with pytest.warns(parasift.ParasiftWarning, match="1 article without a site"):
        parasift.learn_templates(TEXTS, [None, *URLS[1:]])
    with pytest.warns(parasift.ParasiftWarning, match="no site has 3 articles"):
        assert parasift.learn_templates(TEXTS[:2], URLS[:2]).rows == []
