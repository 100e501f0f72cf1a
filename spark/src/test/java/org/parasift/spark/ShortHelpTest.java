package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.output.RecordOutput;

/** The command line selects the options of the job's short help by name, and its own tests cannot load the job. */
class ShortHelpTest {
    @Test
    void shortHelpHasTheTopicNoticeAndTheCommonOptions() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Console console = new Console(new RecordOutput(out, "standard output"), out, Path.of("."));
        assertThat(ClassifyCorpus.run(console, "-h")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .containsSubsequence("not about geopolitics", "Common options:", "--resume", "'parasift spark --help'")
                .doesNotContain("--part-size");
    }
}
