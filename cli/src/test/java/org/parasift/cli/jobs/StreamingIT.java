package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;

/** A caller that waits for each answer gets it. The timeout only turns a hang into a failure. */
@Tag("slow")
class StreamingIT {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        clean --to jsonl                  | ''      | {"text": "Talks"} | "status": "ok"
        classify --to jsonl --threads 2   | ''      | {"text": "Talks"} | "paragraphs"
        clean --to jsonl                  | id,text | 1,Talks           | "id": "1"
        classify --from lines --to labels | ''      | Subscribe now     | spam
        clean --to jsonl                  | id\ttext | 1\tTalks         | "id": "1"
        clean --to jsonl --article-column= | doc_id,position,text | a,1,Talks | "position": "1"
        predict --to jsonl                | ''      | {"paragraph": 0, "text": "Talks"} | "label"
        predict --to jsonl -o /dev/stdout --article-column= | article,paragraph,text | a,0,Talks | "label"
        clean --to jsonl --lenient        | ''      | {"text": "Talks"  | broken JSON
        """)
    void everyRecordIsAnsweredBeforeTheNext(String command, String header, String record, String answer)
            throws Exception {
        List<String> words =
                new ArrayList<>(List.of(Run.PROJECT.resolve("parasift").toString()));
        words.addAll(List.of((command + " -").split(" ", -1)));
        Process process = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (Writer in = process.outputWriter(StandardCharsets.UTF_8)) {
            in.write(header.isEmpty() ? "" : header + "\n");
            for (int i = 0; i < 3; i++) {
                in.append(record).append('\n').flush();
                assertThat(process.inputReader(StandardCharsets.UTF_8).readLine())
                        .contains(answer);
            }
        }
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void standardInputIsReadLikeAFile(@TempDir Path folder) throws Exception {
        Path rows = Files.writeString(
                folder.resolve("rows.csv"), "article,paragraph,text\na,0,Talks resumed in Geneva.\na,1,They failed.\n");
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(Run.PROJECT.resolve("parasift").toString(), "predict", "-")
                .redirectInput(rows.toFile())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor()).isZero();
        assertThat(Files.readString(output))
                .isEqualTo(Run.in(folder, "", "predict", rows).succeeded().out())
                .isEqualTo(Run.in(folder, Files.readString(rows), "predict", "-")
                        .succeeded()
                        .out());
    }
}
