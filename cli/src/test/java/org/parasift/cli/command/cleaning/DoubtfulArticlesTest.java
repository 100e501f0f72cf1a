package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.cli.Run;
import org.parasift.io.internal.write.Csv;

/** How {@code clean} counts the kept articles as sure and doubtful, and what the threshold that it names does. */
class DoubtfulArticlesTest {
    private static final Pattern COUNTS = Pattern.compile(
            "topic     of the kept articles: (\\d+) sure, (\\d+) doubtful"
                    + ".*\n +to drop the doubtful ones, relevant or not, use --topic-threshold (\\S+)(?: \\((\\d+) would keep text)?");

    private static final String GREEK = "Οι υπουργοί συναντήθηκαν τη Δευτέρα στην Αθήνα για να συζητήσουν τα σύνορα.";
    private static final String LOW = "--topic-threshold=0.000001";

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--whole-lines",
                LOW,
                "--drop-threshold=0.999",
                "--keep=goalkeeper",
                "--keep-at-least=0.1",
                "--keep-articles-with=stadium"
            })
    void theNamedThresholdDropsTheDoubtfulArticlesAndNoOthers(String option) {
        Run first = clean(mixtures(), option);
        Matcher counts = COUNTS.matcher(first.err());
        assertThat(counts.find()).as(first.err()).isTrue();
        String threshold = "--topic-threshold=" + counts.group(3);
        Run second = option.equals(LOW) ? clean(mixtures(), threshold) : clean(mixtures(), option, threshold);

        List<String> lost = new ArrayList<>(kept(first));
        kept(second).forEach(line -> lost.removeIf(earlier -> id(earlier).equals(id(line))));
        int spared = counts.group(4) == null ? 0 : Integer.parseInt(counts.group(4));
        assertThat(lost)
                .hasSize(Integer.parseInt(counts.group(2)) - spared)
                .allMatch(line -> line.contains("\"topic\": \"review\""));
        assertThat(second.err()).contains(counts.group(1) + " sure, 0 doubtful").doesNotContain("to drop the doubtful");
    }

    @Test
    void theThresholdDoesNotChangeTheProbabilityOfAStoryThatEndsOnTopic() {
        StringBuilder story = new StringBuilder();
        for (int i = 0; i < 11; i++) {
            story.append("In round " + i + ": " + (i < 8 ? FOOTBALL : TALKS).replace('\n', ' ') + "\n");
        }
        List<String> probabilities = Stream.of(LOW, "--topic-threshold=0.25", "--topic-threshold=0.7")
                .map(option -> clean(table(story.toString()), option).out())
                .map(record -> record.substring(record.indexOf("topic_probability")))
                .toList();
        assertThat(probabilities).containsOnly(probabilities.get(0));
    }

    @Test
    void aModelNamesItsOwnThreshold() throws IOException {
        ModelImpl builtIn = ModelImpl.of(ParagraphClassifier.builtIn().model());
        Path model = root.resolve("own.psm");
        ModelFile.write(
                NewsModel.of(builtIn)
                        .withTopic(NewsModel.topicOf(builtIn).orElseThrow().withThresholds(0, 0.625)),
                model);
        Path report = root.resolve("report.html");
        assertThat(clean(table(TALKS, FOOTBALL), "-m", model, "--report", report)
                        .err())
                .contains("1 sure, 1 doubtful\n", "use --topic-threshold 0.625\n");
        assertThat(report)
                .content()
                .contains(
                        "1 sure, 1 doubtful.<br>To drop the doubtful ones, relevant or not, use --topic-threshold 0.625.")
                .contains("> 0.625</label></th><td>1</td>");
    }

    @Test
    void theCountsAddUpToTheKeptArticles() {
        String table = table(TALKS, FOOTBALL, GREEK, FOOTBALL + "\nThe fans sang.", "");
        assertThat(clean(table, LOW, "--keep-articles-with=fans").err())
                .contains("kept 4,", "articles: 1 sure, 1 doubtful, 1 kept on request, 1 not checked\n");
        assertThat(clean(table, "--keep=fans").err())
                .contains("kept 3,", "articles: 1 sure, 0 doubtful, 1 off-topic, 1 not checked\n");
    }

    @Test
    void withoutTheFilterOrKeptArticlesNothingIsCounted() {
        assertThat(clean(mixtures(), "--any-topic", "--keep-articles-with=stadium")
                        .err())
                .doesNotContain(" sure");
        assertThat(clean(table(FOOTBALL)).err()).doesNotContain(" sure");
    }

    /** Returns every selection of the sentences of two stories, down to single paragraphs, and one in two languages. */
    private static String mixtures() {
        List<String> sentences = (TALKS + "\n" + FOOTBALL).lines().toList();
        List<String> stories = new ArrayList<>(List.of(GREEK));
        for (int subset = 1; subset < 1 << sentences.size(); subset++) {
            int chosen = subset;
            stories.add(String.join(
                    "\n",
                    IntStream.range(0, sentences.size())
                            .filter(i -> (chosen >> i & 1) == 1)
                            .mapToObj(sentences::get)
                            .toList()));
        }
        stories.add(FOOTBALL + "\n" + GREEK + " " + GREEK + "\n" + GREEK.replace("Αθήνα", "Πάτρα"));
        return table(stories.toArray(String[]::new));
    }

    private static String table(String... texts) {
        StringBuilder table = new StringBuilder("id,text\n");
        for (int i = 0; i < texts.length; i++) {
            table.append(Csv.line("a" + i, texts[i]));
        }
        return table.toString();
    }

    private static List<String> kept(Run run) {
        return run.out()
                .lines()
                .filter(line -> !line.contains("\"text\": \"\""))
                .toList();
    }

    private static String id(String line) {
        return line.substring(0, line.indexOf(','));
    }

    private Run clean(String table, Object... options) {
        List<Object> words = new ArrayList<>(List.of("clean", "-", "--from=csv", "--to=jsonl"));
        words.addAll(List.of(options));
        return Run.in(root, table, words.toArray()).succeeded();
    }
}
