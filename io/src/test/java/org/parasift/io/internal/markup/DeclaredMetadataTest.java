package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredMetadataTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '`',
            value = {
                "{'@type':'ClaimReview','url':'https://a.test/talks','author':'No'},{'@type':'Article','author':'Own'} => Own",
                "{'@type':'Review','author':'No'},{'@type':'Article','author':'Own'} => Own",
                "{'@type':'Review','author':'Own'} => Own",
                "{'@type':'Article','author':'No'},{'@type':'Article','mainEntityOfPage':'/talks/','author':'Own'} => Own",
                "{'@type':'Article','mainEntityOfPage':'/other','author':'No'},"
                        + "{'@type':'Article','mainEntityOfPage':{'@id':'http://www.a.test/talks#page'},'author':'Own'} => Own",
                "{'@type':'Article','author':'No'},{'@type':'Article','@id':'https://a.test/talks#a','author':'Own'} => Own",
                "{'@type':'Article','headline':'Rain','author':'No'},{'@type':'Article','headline':'Talks','author':'Own'} => Own",
                "{'@type':'Article','url':'https://m.a.test/talks?src=rss','author':'Own'} => Own",
                "{'@type':'Article','url':'https://a.test/other','author':'No'} => Meta",
                "{'@type':'ClaimReview','author':'No'} => Meta",
            })
    void theAuthorComesFromTheItemThatDescribesThePage(String items, String author) {
        String html =
                "<title>Talks | A</title><link rel=canonical href=https://a.test/talks><meta name=author content=Meta>"
                        + "<script type=application/ld+json>[" + items.replace('\'', '"') + "]</script>";
        assertThat(HtmlText.page("", html).metadata().author()).isEqualTo(author);
    }

    @ParameterizedTest
    @CsvSource({
        "page.html, <base href=https://a.test/news/>, talks, https://a.test/news/talks",
        "page.html, <meta property=og:url content=https://a.test/x/y>, /talks, https://a.test/talks",
        "https://a.test/x/y, '', ../talks, https://a.test/talks",
        "https://a.test/x/y, <base href=/news/>, talks, https://a.test/news/talks",
        "https://a.test/x/y, '', //b.test/talks, https://b.test/talks",
        "page.html, '', /talks, /talks",
    })
    void aRelativeCanonicalLinkIsResolved(String id, String head, String link, String url) {
        assertThat(HtmlText.page(id, "<link rel=canonical href=" + link + ">" + head)
                        .metadata()
                        .url())
                .isEqualTo(url);
    }
}
