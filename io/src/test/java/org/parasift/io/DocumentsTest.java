package org.parasift.io;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.io.document.Document;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.document.ReadOptions;

/** Specifies what a Java program gets from the readers. ␊ is a line feed. */
class DocumentsTest {
    @Test
    void aRowHasItsTitleSiteAndColumns() throws IOException {
        Document.Text text = first("in.csv", "id,title,url,text␊a,Talks,https://www.news.example/a,They met.␊");
        assertThat(List.of(text.id(), text.title(), text.url(), text.site(), text.file()))
                .containsExactly("a", "Talks", "https://www.news.example/a", "news.example", "in.csv");
        assertThat(text.fields())
                .containsExactly(
                        entry("id", "a"),
                        entry("title", "Talks"),
                        entry("url", "https://www.news.example/a"),
                        entry("text", "They met."));
        assertThat(text.input().title()).isEqualTo("Talks");
        assertThat(text).hasToString("Text[id=a, paragraphs=1]");
    }

    @Test
    void eachRecordHasAnIdThatNamesOnlyIt(@TempDir Path folder) throws IOException {
        for (String month : List.of("june", "july")) {
            Path own = Files.createDirectory(folder.resolve(month));

            Files.writeString(own.resolve("4.txt"), "They met.\n");

            Files.writeString(
                    own.resolve("posts.json"),
                    "[{\"id\": 17, \"text\": \"They met.\"}, {\"id\": 17, \"text\": \"They left.\"}]");
        }
        List<Document.Text> texts = new ArrayList<>();
        try (Documents documents = ArticleIO.open(folder)) {
            documents.forEachRemaining(document -> texts.add((Document.Text) document));
        }
        assertThat(texts).extracting(Document::id).containsExactly("./july/4", "17", "17", "./june/4", "17", "17");
        assertThat(texts)
                .extracting(Document.Text::uniqueId)
                .containsExactly(
                        "./july/4",
                        "17#./july/posts:1",
                        "17#./july/posts:2",
                        "./june/4",
                        "17#./june/posts:1",
                        "17#./june/posts:2");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            id,text␊17,They met.␊17,They left.␊,They spoke.␊                        => 17#in:1 17#in:2 in:3
            article,paragraph,text␊17,0,They met.␊17,1,They left.␊18,0,They spoke.␊ => 17#in:1 18#in:3
            """)
    void theUniqueIdOfARowHasItsPosition(String table, String expected) throws IOException {
        List<String> ids = new ArrayList<>();
        try (Documents documents = open("in.csv", table)) {
            documents.forEachRemaining(document -> ids.add(((Document.Text) document).uniqueId()));
        }
        assertThat(ids).containsExactly(expected.split(" "));
    }

    @Test
    void jsonMembersKeepTheirDigitsAndNesting() throws IOException {
        assertThat(first("in.jsonl", "{\"text\": \"They met.\", \"n\": 1.10, \"tags\": [\"a\"], \"by\": null}")
                        .fields())
                .containsExactly(entry("text", "They met."), entry("n", "1.10"), entry("tags", "[\"a\"]"));
        assertThat(first("in.txt", "They met.").fields()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            id,body␊a,They met.␊                         => (see ReadOptions.withText)
            a,They met.␊b,They left.␊                    => ReadOptions.withText("2")
            id,text␊a,Café␊                              => ReadOptions.withEncoding(Charset.forName("windows-1252"))
            id,text␊a,LARGE␊                             => (see ReadOptions.withLargestRecord;
            article,paragraph,text␊a,0,One.␊a,0,Two.␊    => see ReadOptions.withParagraph
            """)
    void messagesNameJavaMethods(String table, String advice) throws IOException {
        List<String> messages = new ArrayList<>();
        try (Documents documents = open("in.csv", table.replace("LARGE", "word ".repeat(500)))) {
            documents.forEachRemaining(document -> messages.add(document.toString()));
            messages.addAll(documents.notices());
        }
        assertThat(String.join("\n", messages)).contains(advice).doesNotContain("--", "PARASIFT_");
    }

    @Test
    void aFileNameIsNotRewritten() throws IOException {
        try (Documents documents = open("a --lenient b.csv", "article,paragraph,text\na,0,One.\na,0,Two.\n")) {
            assertThat(documents.next().toString()).contains("a --lenient b.csv:", "ReadOptions.withParagraph");
        }
    }

    @Test
    void aTableThatCannotBeWrittenNamesAnotherFormat(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("a.jsonl"), "{\"text\": \"One.\"}\n{\"text\": \"Two.\", \"n\": 2}\n");
        try (Documents documents = ArticleIO.open(folder)) {
            assertThatThrownBy(() -> ArticleIO.writeCleaned(
                            documents, ArticleCleaner.builtIn(), OutputFormat.CSV, new StringBuilder(), failed -> {}))
                    .isInstanceOf(InvalidInputException.class)
                    .hasMessageContaining("use OutputFormat.JSONL");
        }
    }

    private static Document.Text first(String name, String content) throws IOException {
        try (Documents documents = open(name, content)) {
            return (Document.Text) documents.next();
        }
    }

    private static Documents open(String name, String content) {
        byte[] bytes = content.replace('␊', '\n').getBytes(ISO_8859_1);
        return ArticleIO.open(new ByteArrayInputStream(bytes), name, ReadOptions.DEFAULT.withLargestRecord(1000));
    }
}
