package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.NestedText;
import org.parasift.io.internal.input.InputDocuments;

/** The records of Firecrawl, Crawl4AI, Jina Reader and LangChain are read without options. */
class CrawlerRecordsTest {
    private static final String DESCRIPTION =
            "The harbour reopened on Friday after a week of repairs, and the first ferries left on time.";

    private static final String LINKS =
            "'links': {'internal': [{'href': '/', 'text': 'Home', 'title': ''}], 'external': []}";

    /** The percent sign is a description, and the ampersand the links of Crawl4AI. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        # Firecrawl
        {'markdown': 'A', 'html': null, 'metadata': {'description': '%', 'parsely-content': 'x'}} => A
        {'success': true, 'data': {'markdown': 'A', 'metadata': {'description': '%'}}}            => A
        {'status': 'completed', 'data': [{'markdown': 'A'}, {'markdown': 'B'}]}                   => A B
        {'data': {'web': [{'title': 'T', 'markdown': 'A'}], 'news': [{'markdown': 'B'}]}}         => A B
        {'data': {'markdown': 'A', 'metadata': {'content': 'x'}}}                                 => A
        {'data': {'markdown': 'A', 'changeTracking': {'diff': {'text': 'x'}}}}                    => A
        {'markdown': 'A', 'json': {'content': 'x'}, 'branding': {'fontSizes': {'body': '16px'}}}  => A
        {'data': {'markdown': 'A', 'json': {'items': [{'text': 'x'}]}}}                           => A
        {'data': {'json': {'text': 'A'}}}␊{'data': {'json': {'text': 'x'}, 'markdown': 'B'}}      => A B
        {'html': '', 'markdown': 'A'}␊{'html': 'B', 'markdown': 'x'}␊{'html': ' ', 'markdown': 'C'} => A B C
        {'data': {'rawHtml': '<p>A</p>'}}                                                         => A
        # Crawl4AI
        {'html': '', 'markdown': {'raw_markdown': '', 'fit_markdown': 'A'}}                       => A
        {'url': 'a', 'fit_markdown': 'A'}                                                         => A
        {'url': 'a', 'cleaned_html': '<p>x</p>', &, 'markdown': 'A'}                              => A
        {'markdown': 'A', 'markdown_v2': {'raw_markdown': 'x'}}                                   => A
        {'metadata': {'description': '%'}, &, 'markdown': {'raw_markdown': 'A', 'fit_markdown': '%'}} => A
        {'response_headers': {'x-cache-context': 'x'}, 'markdown': {'raw_markdown': 'A'}}         => A
        {'success': true, 'results': [{&, 'markdown': {'raw_markdown': 'A'}}, {'markdown': 'B'}]} => A B
        {'markdown': {'raw_markdown': 'A'}, 'extracted_content': '[]'}                            => A
        # Jina Reader
        {'code': 200, 'data': {'title': 'T', 'description': '%', 'url': 'a', 'content': 'A'}}     => A
        {'code': 200, 'data': [{'title': 'T', 'content': 'A'}, {'title': 'T', 'content': 'B'}]}   => A B
        # LangChain
        {'id': null, 'metadata': {'link_text': 'x'}, 'page_content': 'A', 'type': 'Document'}     => A
        [{'pageContent': 'A', 'metadata': {}}, {'pageContent': 'B', 'metadata': {}}]              => A B
        {'lc': 1, 'id': ['langchain', 'Document'], 'kwargs': {'page_content': 'A'}}               => A
        {'page_content': 'A', 'metadata': {'text': 'x'}}                                          => A
        {'page_content': 'A', 'context': 'x'}                                                     => A
        # Fields that are not the page
        {'markdown': 'Story', 'alt_text': 'x'}                                                    => Story
        {'html': '', 'data': {'markdown': 'A', 'json': {'text': 'x'}}}                            => A
        {'url': 'a', 'links': {'text': 'x'}, 'data': {'markdown': 'Story'}}                       => Story
        {'id': 1, 'data': {'id': 2, 'media': {'content': 'x'}, 'page': {'markdown': 'Story'}}}    => Story
        {'id': 1, 'extracted': {'text': 'A'}, 'response': {'html': '<p>Loading</p>'}}             => A
        {'data': {'content': 'A', 'markdown': 'Story'}}                                           => A
        # Any other text that is as near comes first.
        {'html': '<p>A</p>', &, 'markdown': {'raw_markdown': 'x'}}                                => A
        {'markdown': 'x', 'post_content': 'A'}                                                    => A
        {'markdown': 'x', 'story': {'body': 'A'}}                                                 => A
        {'markdown': 'A'}␊{'markdown': 'x', 'body': 'B'}␊{'markdown': 'C'}                        => A B C
        {'post_content': 'A'}␊{'post_content': 'B', 'alt_text': 'x'}                              => A B
        # Several records in one object
        {'count': 2, 'a': {'markdown': 'A'}, 'b': {'markdown': 'B'}}                              => A B
        {'markdown': {'0': 'A', '1': 'B'}, 'url': {'0': 'a', '1': 'b'}}                           => A B
        """)
    void jsonIsRead(String json, String texts) throws IOException {
        String input = json.replace("%", DESCRIPTION).replace("&", LINKS).replace('\'', '"');
        assertThat(read(input, "a.json")).containsExactly(texts.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        url,markdown␊a,A
        url,markdown.fit_markdown,markdown.raw_markdown␊a,x,A
        markdown,post_content␊x,A
        html,markdown␊,A
        markdown,html␊x,A
        markdown,extracted_content␊A,[]
        data.markdown,data.changeTracking.diff.text␊A,x
        message,data.content␊,A
        """)
    void tablesAreRead(String table) throws IOException {
        assertThat(read(table, "a.csv")).containsExactly("A");
    }

    @Test
    void everyFormatFindsTheTextUrlAndTitle() throws IOException {
        List<List<String>> table = List.of(
                List.of("html", "markdown", "metadata.title", "meta.url"),
                List.of("", "A", "T", "https://a.example/1"),
                List.of("B", "x", "T", "https://a.example/2"));
        List<byte[]> files = List.of(
                TableFiles.csv(table),
                TableFiles.jsonLines(table),
                TableFiles.xlsx(List.of(table)),
                TableFiles.parquet(table));
        for (byte[] file : files) {
            assertThat(describe(file)).containsExactly("A T a.example", "B T a.example");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        {'data': {'title': 'T', 'url': 'https://a.example/1', 'content': 'A'}, 'meta': {'title': 'x'}} => A T a.example
        {'data': {'markdown': 'A', 'metadata': {'title': ['T', 'x'], 'sourceURL': 'https://a.example'}}} => A T a.example
        {'title': 'T', 'markdown': {'raw_markdown': 'A'}, 'metadata': {'title': 'x', 'url': 'https://a.example'}} => A T a.example
        {'kwargs': {'page_content': 'A', 'metadata': {'title': 'T', 'source': 'https://a.example'}}}   => A T a.example
        {'title': 'T', 'text': 'A', 'related': {'text': '', 'metadata': {'url': 'https://x.example'}}} => A T
        {'job': {'url': 'https://x.example', 'page': {'markdown': 'A', 'metadata': {'title': 'T', 'url': 'https://a.example'}}}} => A T a.example
        data.title,data.url,data.content␊T,https://a.example/1,A                                       => A T a.example
        # Error responses
        {'data': {'content': 'A'}}␊{'data': null, 'code': 422, 'message': 'x'}␊{'data': {'content': 'B'}} => A/error/B
        {'message': 'A', 'code': 200, 'error': null}␊{'status': 'error', 'message': 'x'}               => A/error
        {'error': {'message': 'x'}}␊{'success': false, 'message': 'x'}                                 => error/error
        {'success': false, 'message': 'x', 'items': [{'title': 'T', 'text': 'A'}]}                     => A T
        code,message,data.content␊200,,A␊422,x,                                                        => A/error
        status,message␊500,A                                                                           => A
        # A guessed field stays the text where it is empty and has rivals.
        {'story_text': 'A'}␊{'story_text': '', 'alt_text': 'x'}                                        => A/
        # Neither the default field nor a reference is replaced.
        text,markdown␊,x                                                                               => ``
        body,content␊,video                                                                            => ``
        article,body␊7,                                                                                => ``
        """)
    void theArticleIsDescribed(String input, String expected) throws IOException {
        byte[] bytes = input.replace('␊', '\n').replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        assertThat(String.join("/", describe(bytes))).isEqualTo(expected);
    }

    /** Returns the text, title and site of each record. */
    private static List<String> describe(byte[] file) throws IOException {
        List<String> records = new ArrayList<>();
        ReadSettings options = ReadSettings.DEFAULT.withEmptyRows(true);
        try (InputDocuments documents = InputDocuments.open(new ByteArrayInputStream(file), "a.csv", options)) {
            documents.forEachRemaining(document -> records.add(
                    document instanceof InputDocument.Text text
                            ? String.join(" ", text.article().text(), text.title(), text.site())
                                    .strip()
                            : "error"));
        }
        return records;
    }

    @Test
    void markdownIsFoundInAParquetStruct() {
        FieldNames fields = new FieldNames(Map.of(Field.TEXT, "text"));
        List<List<String>> paths = List.of(List.of("data", "markdown"));
        assertThat(NestedText.isIn(fields, List.of("success", "data"), paths)).isTrue();
    }

    /** Returns the texts, and checks that nothing fails or is skipped. */
    private static List<String> read(String input, String name) throws IOException {
        byte[] bytes = input.replace('␊', '\n').getBytes(StandardCharsets.UTF_8);
        List<String> texts = new ArrayList<>();
        try (InputDocuments documents =
                InputDocuments.open(new ByteArrayInputStream(bytes), name, ReadSettings.DEFAULT)) {
            documents.forEachRemaining(document -> {
                assertThat(document).isInstanceOf(InputDocument.Text.class);
                texts.add(((InputDocument.Text) document).article().text().strip());
            });
            assertThat(documents.notices().skipped()).isEmpty();
        }
        return texts;
    }
}
