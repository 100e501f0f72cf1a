"""Web pages as Markdown."""

import parasift
from samples import PAGE, SCRAPED, TALKS

LINKED = PAGE.replace("Istanbul", '<a href="istanbul">Istanbul</a>')


def test_a_page_keeps_its_links() -> None:
    result = parasift.clean_html(LINKED, site="https://news.example/world/swap", markdown=True)
    expected = TALKS.replace("Istanbul", "[Istanbul](https://news.example/world/istanbul)")
    assert result.text == "\n\n".join(expected.splitlines()) + "\n"


def test_spans_refer_to_the_extracted_text() -> None:
    plain = parasift.clean_html(LINKED.encode())
    result = parasift.clean_html(LINKED.encode(), site="https://news.example/", markdown=True)
    assert result.text != plain.text
    assert (result.original, result.spans) == (plain.original, plain.spans)


def test_text_passes_through() -> None:
    assert parasift.clean(SCRAPED, markdown=True) == parasift.clean(SCRAPED)
