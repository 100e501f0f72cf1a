package org.parasift.io.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.table.TableReader;

/** Which records are paragraphs of one article, under whatever names a file has article and paragraph. */
class ArticleFieldsTest {
    /** {@code /} ends a row; articles are shown as {@code a[texts]}. */
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "article,paragraph,text/a,0,x/a,1,y/b,0,z => a[x y] b[z]",
                "article_id,paragraph_id,text/a,1,x/a,2,y/b,1,z => a[x y] b[z]",
                "Doc ID,Para No.,text/a,2,y/a,1,x/b,1,z => a[x y] b[z]",
                "story_id,seq,text/a,0,x/b,0,z/a,1,y => a[x y] b[z]",
                "doc.id,position,text/a,0,x/a,1,y => a[x y]",
                "url,sentence_idx,sentence/a,0,x/a,1,y => a[x y]",
                "document_id,paragraph_id,paragraph/a,1,x/a,2,y => a[x y]",
                "article_id,paragraph_id,text/a,a-p1,x/a,a-p2,y/b,b-p1,z => a[x y] b[z]",
                "article_id,paragraph_id,text/a,0,x/a,1,y/b,2,z/b,3,w/c,4,v => a[x y] b[z w] c[v]",
                "article,paragraph,text/a,0,x/,1,y/b,0,z/,1,w => a[x y] b[z w]",
                "article_id,paragraph,label/a,x,spam/a,y,spam => a[x y]",
                "id,text/a,x/b,y => x y",
                "article_id,paragraph_id,text/a,f03a9c2e1,x/a,09b1c3aa2,y => a[x y]",
                "index,article_id,text/0,a,x/1,a,y => a[x y]",
                "article,text/a1,x/a2,z/a1,y => x z y",
                "doc_id,text/7,x/7,y/8,z/8,w/7,v => 7[x y] 8[z w] 7#row5[v]",
                "page_number,position,url,text/1,1,u,x/1,2,v,y/2,1,w,z/2,2,t,s => x y z s",
                "page_num,title,text/1,s,x/1,t,y/1,u,z => x y z",
                "article_id,url,text/1,u,x/2,v,y/1,w,z/2,t,s => x y z s",
                "article_id,url,text/1,u,x/1,u,y/1,v,z/1,v,w => 1[x y] 1#row3[z w]",
                "article,paragraph,url,text/a,0,u,x/a,0,v,z/a,1,u,y/a,1,v,w => a[x y] a#row2[z w]",
                "article,paragraph,url,title,text/a,0,u,t,x/,1,,,y/a,2,NA,t,z/b,0,v,s,w => a[x y z] b[w]",
                "article,paragraph,text/a,0,x/NA,1,y/b,0,z/NA,1,w => a[x y] b[z w]",
                "article,paragraph,url,text/a,0,u#p1,x/a,1,u#p2,y => a[x y]",
                "article,paragraph,url,text/a,0,u#!1,x/a,0,u#!2,y => x y",
                "article,paragraph,image_url,text/a,0,u,x/a,1,v,y => a[x y]",
                "article,paragraph,title,text/a,0,s,x/a,1,s,y/a,2,t,z"
                        + " => a!paragraph 2 of article 'a' has another 'title' than the one before",
                "doc_id,text/7,x/7,y/8,z => 7[x y] 8[z]",
                "doc_id,text/7,x/8,y/9,z => x y z",
                "doc_id,text/7,x/7,x/8,z => x x z",
                "url,text/u,x/u,y/v,z/w,v => x y z v",
                "url,position,text/u,1,x/u,2,y/v,1,z => u[x y] v[z]",
                "url,position,text/u,1,x/v,2,y/u,7,z => x y z",
                "title,text/t,x/t,x/t,x => x x x",
                "title,text/Great,x/Bad,y/Great,z/Bad,w/Great,v => x y z w v",
                "url,text/NA,x/NA,y/NA,z/u1,w => x y z w",
                "id,text/-,x/-,y/-,z => x y z",
                "doc_id,text/null,x/null,y/None,z/nan,w => x y z w",
                "article_title,paragraph,text/a,0,x/a,1,y/b,0,z => a[x y] b[z]",
                "article_link,position,text/u,1,x/u,2,y/v,1,z => u[x y] v[z]",
                "article_title,doc_id,text/t,7,x/t,7,y/t,8,z => 7[x y] 8[z]",
                "article,paragraph,text/a,0,x/a,2,y => a!paragraph 2 of article 'a'",
                "article,paragraph,text/a,1,x/a,1,y => a!paragraph 1 of article 'a' a second time",
                "article_id,paragraph_id,text/a,0,x/a,1,y/b,2,z/c,0,w => a[x y] b!paragraph 2 of article 'b' c[w]",
            })
    void rowsOfAnArticleAreJoined(String table, String articles) throws IOException {
        assertThat(joined(table, "article", "paragraph")).isEqualTo(articles);
    }

    @Test
    void anEmptyNameStandsForAColumnThatIsMissing() throws IOException {
        String table = "doc_id,text/a,x/a,y/b,z";
        assertThat(joined(table, "article", "")).isEqualTo("a[x y] b[z]");
        assertThat(joined("article,paragraph,text/a,0,x/a,1,y", "", "paragraph"))
                .isEqualTo("x y");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "doc_id,text/a,x/a,y => the article is read from 'doc_id'",
                "article_id,paragraph_id,text/a,0,x => the article is read from 'article_id'",
                "article_id,paragraph_id,text/a,0,x => the paragraph is read from 'paragraph_id'",
            })
    void whatWasTakenForWhatIsTold(String table, String notice) throws IOException {
        TableReader reader = reader(table, "article", "paragraph");
        while (reader.next() != null) {}
        assertThat(String.join("\n", reader.notices().lines())).contains(notice);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "url,text/u,x/u,y/u,z => url",
                "title,text/s,x/s,y/t,z/t,w => title",
                "title,text/市议会批准新桥预算,x/市议会批准新桥预算,y/港口重新开放,z/港口重新开放,w => title",
                "title,text/Estonia,x/Estonia,y/Peru,z/Peru,w => title",
                "article_id,text/1,x/2,y/1,z/2,w => article_id",
                "page_number,position,text/1,1,x/1,2,y/2,1,z/2,2,w => page_number",
                "page_number,url,text/1,u,x/1,u,y/1,u,z/1,v,w/1,v,s => url",
                "article_title,text/s,x/s,y/t,z/t,w => article_title",
                "article_link,text/u,x/u,y/u,z => article_link",
                "doc_id,text/7,x/7,y/NA,z/NA,w => doc_id",
                "id,paragraph,text/a,0,x/a,1,y/a,2,z => id",
                "article,text/sport,x/sport,y/politics,z/politics,w => article",
                "article,text/a1,x/,y/,v/a2,z/,w/,u => article",
                "doc_id,text/7,x~/7,y~/7,z~ => doc_id",
            })
    void anAmbiguousTableIsRefusedBeforeItsFirstRow(String table, String column) throws IOException {
        String rows = table.replaceAll("(.)~", "$1 ".repeat(600)) + "/";
        assertThatThrownBy(reader(rows, "article", "paragraph")::next)
                .hasMessageContaining("--article-column '" + column + "' to join them, or --article-column \"\"");
        assertThat(joined(rows, "", "paragraph")).doesNotContain("[");
    }

    @Test
    void wholeArticlesStaySeparateIfTheyShareAUrlCategoryOrId() throws IOException {
        String rows = ",text/news,\"x\nx\"/news,\"y\ny\"/news,\"z\nz\"";
        assertThat(joined("url" + rows, "article", "paragraph")).isEqualTo("x\nx y\ny z\nz");
        assertThat(joined("doc_id" + rows.replace("news", "7"), "article", "paragraph"))
                .isEqualTo("x\nx y\ny z\nz");
        assertThat(joined("article" + rows, "article", "paragraph")).isEqualTo("x\nx y\ny z\nz");
    }

    @ParameterizedTest
    @ValueSource(strings = {"url", "id", "article_id"})
    void nearCopiesAreNotParagraphs(String column) throws IOException {
        String story =
                "The harbour reopened on Monday after divers had cleared the wreck of a trawler from the channel.";
        String rows = column + ",text/7,5 views. ~ Updated 1 hour ago./7,80 views. ~ Updated 2 hours ago."
                + "/7,312 views. ~ Updated yesterday.";
        assertThat(joined(rows.replace("~", story), "article", "paragraph"))
                .startsWith("5 views.")
                .endsWith("Updated yesterday.");
    }

    @Test
    void aNamedColumnJoinsRowsWhateverItsName() throws IOException {
        assertThat(joined("url,text/u,x/u,y/,z/v,w", "url", "paragraph")).isEqualTo("u[x y z] v[w]");
    }

    @Test
    void aNamedColumnJoinsRowsThatAreApartOrDiffer() throws IOException {
        assertThat(joined("doc_id,title,text/7,s,x/8,t,z/7,u,y", "doc_id", "paragraph"))
                .isEqualTo("7[x y] 8[z]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"paragraph", "other"})
    void rowsAfterTheSampleAreNotJoinedIfTheirUrlsDiffer(String column) throws IOException {
        StringBuilder table = new StringBuilder("doc_id," + column + ",url,text");
        for (int row = 0; row < ArticleFields.SAMPLE_ROWS; row++) {
            table.append("/" + row / 2 + "," + row % 2 + ",u" + row / 2 + ",t" + row);
        }
        assertThat(joined(table + "/499,0,v,x/499,1,v,y/0,0,w,z", "article", "paragraph"))
                .startsWith("0[t0 t1] ")
                .endsWith(" 499[t998 t999] 499#row1001[x y] 0#row1003[z]");
    }

    private static TableReader reader(String table, String article, String paragraph) throws IOException {
        Map<Field, String> names = new EnumMap<>(
                Map.of(Field.TEXT, "text", Field.ID, "id", Field.ARTICLE, article, Field.PARAGRAPH, paragraph));
        RecordOptions options = new RecordOptions("x", new FieldNames(names), Optional.empty(), false, 1 << 20);
        byte[] bytes = table.replace('/', '\n').getBytes(StandardCharsets.UTF_8);
        return new TableReader(new ByteArrayInputStream(bytes), options);
    }

    private static String joined(String table, String article, String paragraph) throws IOException {
        TableReader reader = reader(table, article, paragraph);
        ArticleRows rows = new ArticleRows(Long.MAX_VALUE, Long.MAX_VALUE);
        StringJoiner shown = new StringJoiner(" ");
        for (DataRecord record = reader.next(); record != null; record = reader.next()) {
            if (reader.inArticles()) {
                rows.add(record);
            } else {
                shown.add(record.text(Field.TEXT));
            }
        }
        for (ArticleRows.Rows one = rows.remove(); one != null; one = rows.remove()) {
            shown.add(one.article() + texts(one));
        }
        return shown.toString();
    }

    private static String texts(ArticleRows.Rows article) {
        StringJoiner texts = new StringJoiner(" ", "[", "]");
        try {
            article.records().forEach(record -> texts.add(record.text(Field.TEXT)));
            return texts.toString();
        } catch (MalformedDataException e) {
            return "!" + String.valueOf(e.getMessage()).replaceFirst(" \\(.*", "");
        }
    }
}
