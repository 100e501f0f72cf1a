package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.LinearModel;
import org.parasift.cli.Run;

/** Over generated texts: one record out for each in, and what is cleaned and what was removed make the original. */
class NothingLostTest {
    private static final int ROUNDS = 5;
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String[] PIECES = {
        "The foreign ministers of both countries met on Tuesday and agreed on a treaty, officials said.",
        "Follow us on Twitter",
        "READ MORE: Ten celebrities who love their dogs",
        "Advertisement",
        "Zu\u0308rich, Київ, 東京 and القاهرة 😀👩‍👩‍👧",
        "=1+1",
        "\"quoted\", 'and' \\ more",
        " ",
        "\t",
        "\u00A0",
        "\u200B",
        "\u00AD",
        "\u202E",
        "{\"text\": 1}",
        "<p>x</p>"
    };

    private static final String[] ENDS = {
        "\n", "\n", "\n", "\n\n", "\r\n", "\r", "\u2028", "\u2029", "\u0085", "\u000B", "\f", " ", "\n \n", "\r\n\r\n"
    };

    @TempDir
    static Path root;

    @TempDir
    Path folder;

    @BeforeAll
    static void train() throws IOException {
        LinearModel.install(root);
    }

    /** Never blank: a blank file has no paragraph, which is told, and comes back as nothing. */
    private static String text(SplittableRandom random) {
        StringBuilder text =
                new StringBuilder(random.nextInt(8) == 0 ? "\uFEFF" : "").append(PIECES[random.nextInt(5)]);
        for (int i = random.nextInt(12); i >= 0; i--) {
            text.append(PIECES[random.nextInt(PIECES.length)]).append(ENDS[random.nextInt(ENDS.length)]);
        }
        return text + (random.nextBoolean() ? PIECES[0] : "");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 8})
    void whatIsCleanedAndRemovedMakesTheOriginalFiles(int threads) throws IOException {
        SplittableRandom random = new SplittableRandom(threads);
        for (int round = 0; round < ROUNDS; round++) {
            Path in = Files.createDirectory(folder.resolve("in" + round));
            Path removed = folder.resolve("removed" + round);
            List<Object> clean = new ArrayList<>(List.of("clean", "--threads", threads, "--from", "text", "--removed"));
            clean.add(removed);
            StringBuilder all = new StringBuilder();
            for (int i = random.nextInt(6); i >= 0; i--) {
                String text = text(random);
                clean.add(Files.writeString(in.resolve(i + ".txt"), text));
                all.append(text);
            }
            Run cleaned = Run.linear(root, "", clean.toArray());
            Run restored = Run.in(root, cleaned.out(), "restore", "-", "--removed", removed);
            assertThat(restored.out())
                    .as("threads %d, round %d: %s %s", threads, round, cleaned.err(), restored.err())
                    .isEqualTo(all.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 8})
    void everyLineOfJsonHasItsRecordAndComesBack(int threads) throws IOException {
        SplittableRandom random = new SplittableRandom(100 + threads);
        for (int round = 0; round < ROUNDS; round++) {
            StringBuilder lines = new StringBuilder();
            int records = 1 + random.nextInt(20);
            for (int i = 0; i < records; i++) {
                ObjectNode line = JSON.createObjectNode().put("id", "r" + i).put("n", i);
                lines.append(random.nextInt(9) == 0 ? "not JSON" : line.put("text", text(random)))
                        .append(i + 1 < records || random.nextBoolean() ? "\n" : "");
            }
            Path removed = folder.resolve("removed" + round);
            Run cleaned = Run.linear(
                    root,
                    lines.toString(),
                    "clean",
                    "-",
                    "--from",
                    "jsonl",
                    "--to",
                    "jsonl",
                    "--threads",
                    threads,
                    "-o",
                    folder.resolve("out" + round),
                    "--removed",
                    removed);
            String out = Files.readString(folder.resolve("out" + round));
            assertThat(out.lines()).as(cleaned.err()).hasSize(records);
            Run restored = Run.in(root, out, "restore", "-", "--removed", removed);
            assertThat(restored.out())
                    .as("threads %d, round %d: %s %s", threads, round, cleaned.err(), restored.err())
                    .isEqualTo(lines.toString());
        }
    }
}
