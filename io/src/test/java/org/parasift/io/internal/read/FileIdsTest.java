package org.parasift.io.internal.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.classify.internal.text.export.ArticleIds;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.input.InputDocuments;

/** An id that comes from a file's name is that of one record. */
class FileIdsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/4.txt b/5.txt                | 4 5
            a/4.txt b/4.txt b/5.txt        | ./a/4 ./b/4 5
            4.txt b/4.txt                  | ./4 ./b/4
            4.txt 4.html b/4.txt           | ./4.txt ./4.html ./b/4
            4.txt 4.json                   | 4 4:1
            4.txt 4.txt                    | 4 4
            4.txt 4.html 4.txt.txt         | ./4.txt ./4.html 4.txt
            a.b.txt a.c.txt                | a.b a.c
            a/news.csv b/news.csv          | ./a/news:1 ./b/news:1
            news.csv news.json             | ./news.csv:1 ./news.json:1
            day=1/p.json day=2/p.json      | day=1/p:1 day=2/p:1
            """)
    void onlyFilesThatShareANameGetTheirPath(String files, String ids) throws IOException {
        List<String> names = List.of(files.split(" ", -1));
        assertThat(ids(InputDocuments.of(names, "", ReadSettings.DEFAULT, FileIdsTest::open)))
                .containsExactly(ids.split(" ", -1));
    }

    @Test
    void aPartOfTheFilesGetsTheIdsOfTheWholeRun() throws IOException {
        Map<String, FileId> ids =
                InputDocuments.ids(List.of("s3://x/a/4.txt", "s3://x/b/4.txt"), "s3://x/", ReadSettings.DEFAULT);
        List<String> part = List.of("s3://x/b/4.txt");
        assertThat(ids(InputDocuments.of(part, "s3://x/", ids, ReadSettings.DEFAULT, FileIdsTest::open)))
                .containsExactly("./b/4");
    }

    @ParameterizedTest
    @EnumSource(value = Format.class, mode = EnumSource.Mode.EXCLUDE, names = "DOCX")
    void thePlainIdStillSelectsAnArticle(Format format) {
        for (String suffix : format.suffixes()) {
            assertThat(ArticleIds.selecting("./a/4" + suffix)).contains("4");
            assertThat(ArticleIds.selecting("./a/4" + suffix + ".gz:7")).contains("4:7");
        }
    }

    @Test
    void anIdOfTheUserIsNotShortened() {
        assertThat(ArticleIds.selecting("world/4.txt")).containsExactly("world/4.txt");
    }

    private static ByteArrayInputStream open(String name) {
        String content = name.endsWith(".json")
                ? "{\"text\": \"Talks resumed.\"}"
                : name.endsWith(".csv") ? "text\nTalks resumed.\n" : "Talks resumed.";
        return new ByteArrayInputStream(content.getBytes(UTF_8));
    }

    private static List<String> ids(InputDocuments documents) throws IOException {
        try (documents) {
            List<String> ids = new ArrayList<>();
            documents.forEachRemaining(document -> ids.add(document.id()));
            return ids;
        }
    }
}
