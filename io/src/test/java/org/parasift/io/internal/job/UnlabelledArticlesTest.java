package org.parasift.io.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.io.internal.document.ReadSettings;

class UnlabelledArticlesTest {
    @TempDir
    Path folder;

    @Test
    void tableRowsKeepTheirSites() throws IOException {
        assertThat(sites("news.csv", "site,text\nnews.example,The ministers met.\n,The border opened.\n"))
                .containsExactly("news.example", "");
    }

    @Test
    void jsonRecordsKeepTheirSites() throws IOException {
        assertThat(sites("news.jsonl", "{\"site\":\"news.example\",\"text\":\"The ministers met.\"}\n"))
                .containsExactly("news.example");
    }

    private List<String> sites(String name, String content) throws IOException {
        Path file = Files.writeString(folder.resolve(name), content);

        return UnlabelledArticles.read(new QuietContext(""), List.of(file.toString()), ReadSettings.DEFAULT).stream()
                .map(UnlabelledArticle::site)
                .toList();
    }
}
