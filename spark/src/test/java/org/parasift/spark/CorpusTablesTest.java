package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values outrank names, as on the command line. */
@Tag("slow")
class CorpusTablesTest {
    private static final String NUMBER = "string(id)";
    private static final String SENTENCE = "concat('The minister signed treaty number ', id, ' on Monday.')";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void numbersYieldToSentences(String format) throws IOException {
        write("in", format, NUMBER, SENTENCE);
        assertThat(run().err())
                .containsOnlyOnce("holds numbers")
                .contains("the text is read from 'headline', because 'story' holds numbers");
        assertThat(Local.lines(folder.resolve("out")))
                .hasSize(10)
                .allMatch(line -> line.contains("\"text\":\"The minister signed"));
    }

    @Test
    void aNamedColumnIsReadWithOneWarning() throws IOException {
        write("in", "csv", NUMBER, SENTENCE);
        Local.Run run = Local.spark(folder.resolve("in"), folder.resolve("out"), "--text-column", "story");
        assertThat(run.err()).containsOnlyOnce("column 'story' holds numbers");
    }

    @Test
    void tasksWarnAboutAFileThatTheDriverDidNotExamine() throws IOException {
        write("in/a", "parquet", SENTENCE, SENTENCE.replace("minister", "queen"));
        write("in/b", "parquet", NUMBER, SENTENCE);
        assertThat(run().err()).containsOnlyOnce("holds numbers");
    }

    private void write(String name, String format, String story, String headline) {
        Local.SPARK
                .range(10)
                .selectExpr(story + " as story", headline + " as headline")
                .coalesce(1)
                .write()
                .option("header", true)
                .format(format)
                .save(folder.resolve(name).toString());
    }

    private Local.Run run() throws IOException {
        Local.Run run = Local.spark(folder.resolve("in"), folder.resolve("out"), "--to", "jsonl");
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }
}
