package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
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
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '`',
            value = {
                "'headline':'Talks','articleBody':'The whole story' => The whole story",
                "'articleBody':'The whole story' => The whole story",
                "'url':'/news/123','headline':'For search engines','articleBody':'The whole story' => The whole story",
                "'url':'/news/123?utm_source=x','headline':'Other','articleBody':'The whole story' => The whole story",
                "'url':'/news/123/amp/','headline':'Other','articleBody':'The whole story' => The whole story",
                "'url':'/news/123?id=4','headline':'Rain','articleBody':'A related story' => The lead",
                "'url':'/?utm_source=x','headline':'Rain','articleBody':'A related story' => The lead",
                "'headline':'Talks','articleBody':'' => The lead",
                "'headline':'Rain','articleBody':'A related story' => The lead",
                "'headline':'Rain','url':'https://a.test','articleBody':'A related story' => The lead",
                "'url':'/news/12','articleBody':'A related story' => The lead",
            })
    void theBodyComesFromAnyItemThatDescribesThePage(String second, String body) {
        String first = "'headline':'Talks','mainEntityOfPage':'/news/123','articleBody':'The lead'";
        assertThat(body("https://a.test/news/123", first, second)).isEqualTo(body);
    }

    @ParameterizedTest
    @CsvSource({
        "/news/123, /news/12, false",
        "/news/12, /news/123, false",
        "/news/talks-collapse, /news/talks, false",
        "/story.php?id=123, /story.php?id=12, false",
        "/?p=123, /?p=12, false",
        "/story.php?id=12&utm_source=a, /story.php?id=12&utm_source=b, true",
        "/news/12.html, /news/12, true",
        "/en/news/12/2?from=rss, /news/12/amp, true",
        "/news/12, /, true",
        "/story.php?123, /story.php?12, false",
        "/story.php?12, /story.php?12&utm_source=a, true",
        "/world/2024/12, /12, false",
        "/world/border-talks-collapse, /border-talks-collapse, true",
        "/news/caf%C3%A9, /news/caf\u00E9, true",
        "/news/caf%C3%A9, /news/caf%c3%a9, true",
        "/news/%D6%D0, /news/%B9%FA, false",
    })
    void addressesAreComparedByWholeSegments(String page, String item, boolean same) {
        String body = body("https://a.test" + page, "'url':'" + item + "','articleBody':'Story'");
        assertThat(body).isEqualTo(same ? "Story" : "");
    }

    @ParameterizedTest
    @CsvSource({"Talks - Daily, Story", "Talks - what comes next, ''", "Rain - Daily, ''"})
    void aHeadlineMayEndWithTheNameOfTheSite(String headline, String body) {
        DeclaredMetadata declared = declared(
                "https://a.test/news/123",
                "'url':'/news/123','headline':'Talks'",
                "'headline':'" + headline + "','articleBody':'Story'");
        declared.visit(new Element("title").text("Talks | Daily"));
        assertThat(declared.body()).isEqualTo(body);
    }

    @Test
    void itemsWithOneUrlAgreeEvenIfThePageHasNoAddress() {
        String url = "'url':'https://a.test/news/123',";
        assertThat(body("page.html", url + "'headline':'Talks'", url + "'headline':'Summit','articleBody':'Story'"))
                .isEqualTo("Story");
    }

    @Test
    void onePostOfALiveBlogIsNotTheBody() {
        String page = "'url':'/live','headline':'Live','articleBody':'Summary'";
        String first = "'url':'/live#1','headline':'Talks begin','articleBody':'The first update'";
        String second = "'url':'/live#2','headline':'Talks end','articleBody':'The second update'";
        assertThat(body("https://a.test/live", page, first, second)).isEqualTo("Summary");
    }

    private static String body(String address, String... items) {
        return declared(address, items).body();
    }

    private static DeclaredMetadata declared(String address, String... items) {
        DeclaredMetadata declared = new DeclaredMetadata(address);
        for (String item : items) {
            String json = ("{'@type':'NewsArticle'," + item + "}").replace('\'', '"');
            declared.visit(
                    new Element("script").attr("type", "application/ld+json").appendChild(new DataNode(json)));
        }
        return declared;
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
