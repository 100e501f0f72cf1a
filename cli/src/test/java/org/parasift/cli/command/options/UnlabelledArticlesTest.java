package org.parasift.cli.command.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.RecordOutput;
import org.parasift.train.news.RawArticle;

class UnlabelledArticlesTest {
    @TempDir
    Path folder;

    @Test
    void tableRowsKeepTheirTitles() throws IOException {
        assertThat(titles("news.csv", "title,text\nTalks resume,The ministers met.\n,The border opened.\n"))
                .containsExactly("Talks resume", "");
    }

    @Test
    void jsonRecordsKeepTheirTitlesWithoutSurroundingWhitespace() throws IOException {
        assertThat(titles("news.jsonl", "{\"title\":\" Talks resume \",\"text\":\"The ministers met.\"}\n"))
                .containsExactly("Talks resume");
    }

    private List<String> titles(String name, String content) throws IOException {
        Path file = Files.writeString(folder.resolve(name), content);
        OutputStream nowhere = OutputStream.nullOutputStream();
        Console console = new Console(new RecordOutput(nowhere, "nothing"), nowhere, folder);
        return UnlabelledArticles.read(console, List.of(file.toString())).stream()
                .map(RawArticle::title)
                .toList();
    }
}
