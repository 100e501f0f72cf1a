package org.parasift.train.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.internal.text.site.ArticleSite;

class RowMetadataTest {
    /** {@code ~} ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            label,text,note~a,Talks resume,x                                            | ''     | ''
            label,text,Head Line~a,Talks resume,Geneva                                  | Geneva | ''
            label,text,Page URL~a,Talks resume,https://a.example/1                      | ''     | a.example
            label,text,source~a,Talks resume,Wire                                       | ''     | wire
            label,text,id~a,Talks resume,https://a.example/1                            | ''     | a.example
            label,text,source.name~a,Talks resume,Wire                                  | ''     | wire
            label,text,metadata_url~a,Talks resume,https://a.example/1                  | ''     | a.example
            label,text,meta~a,Talks resume,"{""title"": ""Geneva""}"                    | Geneva | ''
            {"label": "a", "text": "One"}~{"label": "a", "text": "Two", "title": "T"}   | T      | ''
            {"label": "a", "text": "One", "metadata": {"url": "https://a.example/1"}}   | ''     | a.example
            {"label": "a", "data": {"text": "One", "title": "T", "site": "a.example"}}  | T      | a.example
            """)
    void everyKindOfFieldIsFound(String data, String title, String site) throws IOException {
        Corpus corpus = CorpusReader.read(
                new ByteArrayInputStream(data.replace('~', '\n').getBytes(UTF_8)),
                "data",
                CorpusOptions.of(CsvColumns.USUAL));

        Example.Metadata metadata = corpus.examples().getLast().metadata();
        assertThat(metadata.title()).isEqualTo(title);
        assertThat(ArticleSite.parse(metadata.site()).get()).isEqualTo(site);
    }
}
