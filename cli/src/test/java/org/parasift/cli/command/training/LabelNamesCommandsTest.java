package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.cli.Run;
import org.parasift.train.Training;
import org.parasift.train.corpus.CorpusReader;

/** Trains and scores cleaning models whose two labels have other names than on-topic and spam. */
class LabelNamesCommandsTest {
    private static final Path EXAMPLES = Run.PROJECT.resolve("docs/examples");

    @TempDir
    Path folder;

    private Run run(Object... words) {
        return Run.in(folder, "", words);
    }

    private Path renamed(String file, String story, String spam) throws IOException {
        String rows = Files.readString(EXAMPLES.resolve(file))
                .replaceAll("(?m)^on-topic,", story + ",")
                .replaceAll("(?m)^spam,", spam + ",");
        return Files.writeString(folder.resolve(story + "-" + file), rows);
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text);
    }

    @Test
    void evaluateScoresTheBuiltInModelOnOtherNames() throws IOException {
        Path standard = EXAMPLES.resolve("paragraphs-test.csv");
        Path own = renamed("paragraphs-test.csv", "keep", "drop");
        JsonNode anyTopic =
                json(run("evaluate", standard, "--any-topic", "--json=-").out());
        JsonNode ofOwn =
                json(run("evaluate", own, "--drop-label=drop", "--json=-").out());
        Path geopolitics = renamed("paragraphs-test.csv", "geopolitics", "spam");

        assertThat(ofOwn.at("/perLabel/drop")).isNotEmpty().isEqualTo(anyTopic.at("/perLabel/spam"));
        for (String key :
                List.of("/decisions", "/kept", "/recallAtKept995", "/interval95/kept", "/interval95/recallAtKept")) {
            assertThat(ofOwn.at(key))
                    .as(key)
                    .isNotEqualTo(MissingNode.getInstance())
                    .isEqualTo(anyTopic.at(key));
        }
        assertThat(json(run("evaluate", geopolitics, "--json=-").out()).get("decisions"))
                .isEqualTo(json(run("evaluate", standard, "--json=-").out()).get("decisions"));
        assertThat(run("evaluate", own).err()).contains("--drop-label says which");
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void aTableWithOwnNamesGivesACleaner() throws IOException {
        Path table = renamed("paragraphs.csv", "keep", "drop");
        Path test = renamed("paragraphs-test.csv", "keep", "drop");
        Path model = folder.resolve("own.psm");
        Path report = folder.resolve("own.html");
        Run train = run("train", table, "--drop-label=drop", "-o", model, "--report", report, "--no-learning-curve");
        Training.of(table).dropLabels("drop").run().save(folder.resolve("java.psm"));

        assertThat(train.succeeded().out())
                .contains(
                        "method    fine-tuning",
                        "cleaning  drop F1 0.",
                        ", keep recall ",
                        "topic     no filter",
                        "compared with built-in --any-topic")
                .doesNotContain("on-topic", "spam");
        assertThat(report).content().contains("of the rows labelled <b>drop</b>", " instead of 0.");
        assertThat(folder.resolve("java.psm")).hasSameBinaryContentAs(model);
        assertThat(json(Files.readString(folder.resolve("own.metrics.json"))).fieldNames())
                .toIterable()
                .contains("perLabel", "choice", "decisions", "selection");
        assertThat(run("clean", EXAMPLES.resolve("page.html"), "-m", model, "--removed", folder.resolve("log.jsonl"))
                        .succeeded()
                        .err())
                .doesNotContain("never seen");
        assertThat(folder.resolve("log.jsonl")).content().contains("\"drop\"").doesNotContain("\"spam\"");
        assertThat(run("compare", "built-in", model, test).succeeded().out()).contains("\ndrop F1 ", "\nkeep recall ");
        // Other names do not change what the built-in model scores.
        assertThat(json(run("compare", "built-in", model, test, "--json=-").out())
                        .at("/f1/a")
                        .asDouble())
                .isCloseTo(
                        json(run("evaluate", EXAMPLES.resolve("paragraphs-test.csv"), "--json=-")
                                        .out())
                                .at("/decisions/f1")
                                .asDouble(),
                        within(1e-6));
        assertThat(run("tune", test, "-m", model, "--min-kept=0.8").out())
                .contains("keep recall")
                .doesNotContain("on-topic recall");
        assertThat(run("evaluate", EXAMPLES.resolve("paragraphs-test.csv"), "-m", model)
                        .code())
                .isZero();
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void articlesWithOwnNamesAreFineTunedAndAdapted() throws IOException {
        Path articles = Files.writeString(
                folder.resolve("articles.csv"),
                CorpusReader.readSeeds(Run.SEEDS).counted().stream()
                        .map(row -> String.join(
                                ",",
                                row.article().id(),
                                "" + row.paragraph(),
                                row.label().equals("spam") ? "junk" : "news",
                                '"' + row.text().replace("\"", "\"\"") + '"'))
                        .collect(Collectors.joining("\n", "article,paragraph,label,text\n", "\n")));
        Path model = folder.resolve("own.psm");
        Path adapted = folder.resolve("adapted.psm");

        assertThat(run("train", articles, "--drop-label=junk", "-o", model)
                        .succeeded()
                        .out())
                .contains("chosen    fine-tuned", "labels junk, news");
        assertThat(ModelFile.read(model).manifest()).containsKeys("labelThresholds", "scores.f1.junk");
        run("adapt", articles, "--unlabelled", articles, "-m", model, "--anyway", "-o", adapted)
                .succeeded();
        assertThat(ModelFile.read(adapted).labels()).isEqualTo(List.of("junk", "news"));
        run("adapt", articles, "--unlabelled", articles, "--drop-label=junk", "--anyway", "-o", adapted)
                .succeeded();
        assertThat(ModelFile.read(adapted).dropLabels()).containsExactly("junk");
        assertThat(ModelFile.read(adapted).judgesSubject()).isFalse();
    }
}
