package org.parasift.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;

/** The commands describe a model with a user's own labels by those labels, and not by the news cleaner's. */
class OwnLabelsWordingTest {
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");
    private static final Path ARTICLE = EXAMPLES.resolve("news.txt");
    private static final String CLEANERS_WORDS = "(?i)boilerplate|on-topic|\\bspam\\b(?!\")";

    @TempDir
    static Path folder;

    @BeforeAll
    static void train() throws IOException {
        for (String part : new String[] {"", "-test"}) {
            String rows = Files.readString(EXAMPLES.resolve("paragraphs" + part + ".csv"));
            Files.writeString(folder.resolve("ham" + part + ".csv"), rows.replace("\non-topic,", "\nham,"));
            Files.writeString(
                    folder.resolve("junk" + part + ".csv"),
                    rows.replace("\non-topic,", "\nok,").replace("\nspam,", "\njunk,"));
        }
        run("train", folder.resolve("ham.csv"), "--trainer=logistic", "-o", folder.resolve("ham.psm"));
        run("train", folder.resolve("junk.csv"), "--trainer=logistic", "-o", folder.resolve("junk.psm"));
    }

    private static String run(Object... arguments) {
        return Run.in(folder, "", arguments).succeeded().out();
    }

    private static String with(String model, Object... arguments) {
        return run(Stream.concat(Stream.of(arguments), Stream.of("-m", folder.resolve(model + ".psm")))
                .toArray());
    }

    @Test
    void aModelWithoutALabelToRemoveShowsNoDecisions() {
        assertThat(with("junk", "classify", ARTICLE, "--to=text"))
                .contains(" ok ")
                .doesNotContain("KEEP");
        assertThat(with("junk", "explain", ARTICLE)).contains("ok, probability").doesNotContain("KEEP", "context:");
    }

    @Test
    void aLabelToRemoveOrAPhraseRuleBringsDecisions() {
        assertThat(with("junk", "classify", ARTICLE, "--to=text", "--drop-label=junk"))
                .contains("KEEP", "DROP");
        assertThat(with("junk", "classify", ARTICLE, "--to=text", "--drop", "newsletter"))
                .contains("KEEP");
    }

    @Test
    void aLabelCalledSpamBringsNoDecisionsIntoText() {
        assertThat(with("ham", "classify", ARTICLE, "--to=text"))
                .contains("ham")
                .doesNotContain("KEEP", "DROP");
        assertThat(with("ham", "explain", ARTICLE)).contains("ham").doesNotContain("KEEP", "DROP");
        assertThat(with("ham", "explain", ARTICLE, "--drop-label=spam")).contains("decision KEEP");
    }

    @Test
    void theReportOfAnEvaluationComparesAClassifierWithTheMostFrequentLabel() {
        Path report = folder.resolve("ham.html");
        with("ham", "evaluate", folder.resolve("ham-test.csv"), "--report", report);
        assertThat(report).content().contains("most frequent label").doesNotContain("C4 line filter", "KEEP");
    }

    @Test
    void reasonsNameTheLabelThatIsRemoved() {
        assertThat(with("junk", "classify", ARTICLE, "--drop-label=junk", "--to=jsonl", "--details"))
                .contains("unlikely to be junk", "typical of junk")
                .doesNotContain("boilerplate");
    }

    @Test
    void tuningNamesTheModelsLabels() {
        Path junk = folder.resolve("junk-test.csv");
        assertThat(with("junk", "tune", junk, "--drop-label=junk", "--min-kept=0.5", "--json=-"))
                .contains("mean ok recall per", "rows that are not junk stay")
                .doesNotContainPattern(CLEANERS_WORDS);
        assertThat(with("ham", "tune", folder.resolve("ham-test.csv"), "--min-kept=0.5"))
                .contains("ham recall", "rows predicted as spam")
                .doesNotContain("on-topic", "drop", "review");
    }
}
