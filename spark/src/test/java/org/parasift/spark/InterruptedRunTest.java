package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerTaskEnd;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs that are continued, and tasks that are run again. */
@Tag("slow")
class InterruptedRunTest {
    @TempDir
    Path folder;

    @Test
    void anInterruptedRunIsContinuedWithoutLosingOrDoublingARecord() throws Exception {
        Path input = new GeneratedArticles(2).write(folder.resolve("articles.jsonl"), 600);
        Path whole = folder.resolve("whole");
        assertThat(Local.spark(input, whole, "--part-size", "8k", "--to", "jsonl")
                        .code())
                .isZero();

        Path out = folder.resolve("out");
        Object[] arguments = {input, out, "--part-size", "8k", "--to", "jsonl", "--resume"};
        AtomicInteger tasks = new AtomicInteger();
        SparkListener killer = new SparkListener() {
            @Override
            public void onTaskEnd(SparkListenerTaskEnd end) {
                if (Files.exists(out.resolve("_parasift/done/0")) && tasks.incrementAndGet() == 3) {
                    Local.SPARK.sparkContext().cancelAllJobs();
                }
            }
        };
        Local.SPARK.sparkContext().addSparkListener(killer);
        Local.Run interrupted = Local.spark(arguments);
        Local.SPARK.sparkContext().removeSparkListener(killer);
        assertThat(interrupted.code()).as(interrupted.err()).isEqualTo(1);
        assertThat(out.resolve("_parasift/done/0")).exists();
        assertThat(out.resolve("_SUCCESS")).doesNotExist();
        assertThat(Local.spark(input, out).err())
                .contains("a folder that is not empty (expected a new one, or --resume)");
        assertThat(Local.spark(input, out, "--resume").err()).contains("a run with different inputs, options or model");

        Local.Run resumed = Local.spark(arguments);
        assertThat(resumed.err()).contains("done      600 records");
        assertThat(contents(out)).isEqualTo(contents(whole));
        assertThat(Local.spark(arguments).err()).contains("nothing to resume in");
        assertThat(Local.spark(input, out, "--resume").err()).contains("a run with different inputs, options or model");
        assertThat(Local.spark(input, folder, "--resume").err()).contains("a folder that contains unrelated files");
    }

    @Test
    void aTaskThatIsTriedAgainChangesNothing() throws Exception {
        Path input = new GeneratedArticles(2).write(folder.resolve("articles.jsonl"), 60);
        Path once = folder.resolve("once");
        Path again = folder.resolve("again");
        assertThat(Local.spark(input, once, "--part-size", "64k", "--to", "jsonl")
                        .code())
                .isZero();
        Local.Run run = Local.spark("busy://" + input, again, "--part-size", "64k", "--to", "jsonl");
        assertThat(run.err()).endsWith("done      60 records\n");
        assertThat(Local.lines(again).map(line -> line.replace("busy:", "")).sorted())
                .isEqualTo(Local.lines(once).sorted().toList());
    }

    /** As where Spark starts a slow task a second time: both have judged and written everything, and one counts. */
    @Test
    void aTaskThatRunsTwiceToItsEndChangesNothing() throws Exception {
        Path input = new GeneratedArticles(2).write(folder.resolve("articles.jsonl"), 60);
        Path once = folder.resolve("once");
        Path twice = folder.resolve("twice");
        assertThat(Local.spark(input, once, "--part-size", "16k", "--to", "jsonl")
                        .code())
                .isZero();
        int before = BusyStorage.written();
        Local.Run run = Local.spark(input, "busy://" + twice, "--part-size", "16k", "--to", "jsonl");
        assertThat(run.err()).endsWith("done      60 records\n");
        assertThat(BusyStorage.written() - before).as("files written in vain").isPositive();
        assertThat(contents(twice)).isEqualTo(contents(once));
    }

    private static Map<String, String> contents(Path out) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(out)) {
            // Hadoop leaves a hidden file with a checksum beside each.
            for (Path file : files.filter(name -> !name.getFileName().toString().startsWith("."))
                    .filter(Files::isRegularFile)
                    .toList()) {
                contents.put(file.getFileName().toString(), Files.readString(file, StandardCharsets.UTF_8));
            }
        }
        return contents;
    }
}
