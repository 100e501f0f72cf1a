package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.LinearModel;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** The verbs that judge models: tune, compare, and the page that train and evaluate write. */
@Tag("slow")
@Tag("ci")
class DecisionCommandsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path root;

    private static Path model;

    @BeforeAll
    static void train() throws IOException {
        LinearModel.install(root);
        model = LinearModel.file(root);
    }

    private static final List<String> STORY = List.of(
            "The foreign ministers of both countries met on Tuesday and agreed on round N of the talks over the border.",
            "Troops will leave post N within a month, the ministry said in a statement, and envoys will meet again.",
            "The president said that sanctions would be lifted if N observers could enter the country by the spring.");

    private static final List<String> SPAM = List.of("Advertisement", "Follow us on Twitter", "READ MORE");

    /** Articles that the seeds' model has not seen and has no trouble with, each of three rows of either label. */
    private static Path fresh(int articles) throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (int a = 0; a < articles; a++) {
            for (int p = 0; p < 3; p++) {
                rows.append("n" + a + "," + p + ",on-topic,\"" + STORY.get(p).replace("N", a + "") + "\"\n");
            }
            for (int p = 3; p < 6; p++) {
                rows.append("n" + a + "," + p + ",spam," + SPAM.get(p - 3) + " " + a + "\n");
            }
        }
        return Files.writeString(root.resolve("fresh" + articles + ".csv"), rows);
    }

    @Test
    void tuneWritesNothingThatTheDataDoesNotSupport() throws IOException {
        Path tuned = root.resolve("tuned.psm");
        Run run = Run.in(root, "", "tune", fresh(20), "-m", model, "--min-kept", "0.9", "-o", tuned);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.out())
                .contains(
                        "120 paragraphs (60 spam) in 20 articles",
                        "NOT SUPPORTED: the target needs 31 articles without an error; the data has 20",
                        "best      --min-kept 0.852 is supported",
                        "wrote     nothing; -o with --anyway saves");
        assertThat(run.err()).contains("the data does not support --min-kept 0.9");
        assertThat(tuned).doesNotExist();
        // without -o it is a question, and this the answer
        assertThat(Run.in(root, "", "tune", fresh(20), "-m", model, "--min-kept", "0.9")
                        .code())
                .isZero();
        Run anyway = Run.in(root, "", "tune", fresh(20), "-m", model, "--min-kept", "0.9", "-o", tuned, "--anyway");
        assertThat(anyway.code()).isZero();
        assertThat(Run.in(root, "", "inspect", tuned).out()).contains("policy.supported = no");
    }

    @Test
    void tuneShowsWhatChangesAndItsSuggestionIsSupported() throws IOException {
        Run run = Run.in(root, "", "tune", fresh(20), "-m", model, "--min-precision", "0.99", "--json", "-");
        JsonNode figures = JSON.readTree(run.out());
        assertThat(figures.at("/before/drop").asDouble()).isEqualTo(0.5);
        String[] best = figures.at("/bestSupported/option").asText().split(" ", -1);
        assertThat(Run.in(root, "", "tune", fresh(20), "-m", model, best[0], best[1])
                        .out())
                .contains("result    supported")
                .containsPattern("before +after\ndrop threshold +0.5 ")
                .containsPattern("spam precision +[0-9.]+% +[0-9.]+%");
        Path missed = Files.writeString(
                root.resolve("missed.csv"),
                Files.readString(fresh(20)) + "m,0,spam,\"" + STORY.get(0).replace("N", "1") + "\"\n");
        assertThat(Run.in(root, "", "tune", missed, "-m", model, "--min-precision", "0.1")
                        .out())
                .contains("warning   spam precision falls from 100.00% to ");
    }

    @Test
    void tuneWritesWhatTheDataSupports() throws IOException {
        Path tuned = root.resolve("supported.psm");
        Run run = Run.in(root, "", "tune", fresh(31), "-m", model, "--min-kept", "0.9", "-o", tuned);
        assertThat(run.code()).as(run.out()).isZero();
        assertThat(run.out())
                .contains(
                        "mean on-topic recall per article is at least 90.00% with 95% confidence",
                        "result    supported");
        assertThat(Run.in(root, "", "inspect", tuned).out())
                .contains("policy.goal = at least 90 % of the rows", "policy.supported = yes", "31 articles");
    }

    /** Three articles prove little, but the built-in model stores a recall above 99% on held-out sites. */
    @Test
    void aModelWhoseOwnScoresMeetTheTargetKeepsItsThresholdsWithoutAGuarantee() throws IOException {
        Path tuned = root.resolve("own.psm");
        Run run = Run.in(root, "", "tune", fresh(3), "-m", "built-in", "--any-topic", "--min-kept", "0.7", "-o", tuned);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).contains("thresholds unchanged, no guarantee").doesNotContain("95% confidence");
        assertThat(ModelFile.read(tuned).manifest()).containsEntry("policy.supported", "no");
        assertThat(ModelFile.read(tuned).policy())
                .isEqualTo(ParagraphClassifier.builtIn().model().policy());
    }

    @Test
    void tuneRefusesArticlesThatTheModelWasTrainedOn() {
        Path tuned = root.resolve("known.psm");
        Run run = Run.in(root, "", "tune", Run.SEEDS, "-m", model, "--min-kept", "0.5", "-o", tuned);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("the model was trained on ", "--anyway tunes on these");
        assertThat(tuned).doesNotExist();
        Run anyway = Run.in(root, "", "tune", Run.SEEDS, "-m", model, "--min-kept", "0.5", "--anyway");
        assertThat(anyway.code()).isZero();
        assertThat(anyway.out()).contains("no guarantee: the model was trained on these articles");
    }

    @Test
    void evaluateScoresDecisionsSeparatelyFromMostProbableLabels() throws IOException {
        Path strict = root.resolve("strict.psm");
        ModelFile.write(ModelFile.read(model).withPolicy(new DecisionPolicy("spam", 0.5, 1)), strict);
        String verdicts = Run.in(root, "", "classify", Run.SEEDS, "-m", strict).out();
        int dropped = verdicts.split(",DROP,", -1).length - 1;
        int reviewed = verdicts.split(",REVIEW,", -1).length - 1;
        assertThat(reviewed).isPositive();
        Run run = Run.in(root, "", "evaluate", Run.SEEDS, "-m", strict);
        assertThat(run.out())
                .contains("decision  rows  spam  other\n", "review from 0.5, drop from 1.0\ndropped spam: precision")
                .containsPattern("REVIEW +" + reviewed + " ")
                .containsPattern("DROP +" + dropped + " ");
        JsonNode figures = JSON.readTree(Run.in(root, "", "evaluate", Run.SEEDS, "-m", strict, "--json", "-")
                .out());
        JsonNode decisions = figures.path("decisions");
        assertThat(decisions.path("drop").asDouble()).isEqualTo(1);
        assertThat(decisions.path("dropped").asInt()).isEqualTo(dropped);
        assertThat(decisions.path("reviewed").asInt()).isEqualTo(reviewed);
        assertThat(decisions.path("recall").asDouble())
                .isLessThan(figures.path("perLabel").path("spam").path("recall").asDouble());
        assertThat(decisions.path("f1").asDouble())
                .isCloseTo(2.0 * decisions.path("droppedSpam").asInt() / (dropped + 24), within(1e-6));
        assertThat(decisions.path("interval95").path("f1").size()).isEqualTo(2);
        assertThat(decisions.path("interval95").path("kept").size()).isEqualTo(2);
    }

    @Test
    void tuneTakesOneGoalAndSaysWhatItExpects() throws IOException {
        assertThat(Run.in(root, "", "tune", Run.SEEDS, "-m", model).code()).isEqualTo(ExitCode.WRONG_USAGE);
        Run both = Run.linear(root, "", "tune", Run.SEEDS, "--min-kept", "0.9", "--cost", "fp=1,fn=1");
        assertThat(both.code()).isEqualTo(ExitCode.WRONG_USAGE);
        Run cost = Run.linear(root, "", "tune", Run.SEEDS, "--cost", "fp=1");
        assertThat(cost.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(cost.err()).contains("as fp=20,fn=1");
        Run good = Run.in(root, "", "tune", fresh(20), "-m", model, "--cost", "fp=20,fn=1");
        assertThat(good.code()).isZero();
        assertThat(good.out()).contains("20 per on-topic row dropped, 1 per spam row kept", "pass -o to save");
        assertThat(good.out()).contains("supported: cheaper than dropping nothing");
        // So few articles that share their sentences count as one.
        assertThat(Run.in(root, "", "tune", fresh(3), "-m", model, "--cost", "fp=20,fn=1")
                        .out())
                .contains("not significantly cheaper than dropping nothing on 1 article (at least 5 are needed)");
    }

    @Test
    void compareSaysWhichWinsAndWhetherItMeansAnything() {
        Path other = root.resolve("bayes/bayes.psm");
        assertThat(Run.in(root, "", "train", Run.SEEDS, "--trainer", "naive-bayes", "-o", other)
                        .code())
                .isZero();
        Run run = Run.in(root, "", "compare", model, other, Run.SEEDS);
        assertThat(run.code()).isZero();
        assertThat(run.out())
                .contains(
                        "99 paragraphs in 5 articles, 4 after merging near-duplicates",
                        "spam F1",
                        "95% CI",
                        "McNemar's exact test: p ",
                        "too few articles",
                        "Undecided: A was trained on ",
                        "; B was trained on ",
                        "; use data that neither was trained on.");
        Run same = Run.in(root, "", "compare", model, model, Run.SEEDS);
        assertThat(same.out()).contains("A and B make the same prediction for every row");
        assertThat(Run.in(root, "", "compare", model, root.resolve("none.psm"), Run.SEEDS)
                        .code())
                .isEqualTo(ExitCode.UNUSABLE_MODEL);
    }

    @Test
    void compareRefusesModelsThatLackALabelOfTheData() throws IOException {
        Path topics = Run.topics(root);
        for (Object[] models : new Object[][] {{model, topics}, {topics, model}, {topics, topics}}) {
            Run run = Run.in(root, "", "compare", models[0], models[1], Run.SEEDS);
            assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
            assertThat(run.out()).isEmpty();
            assertThat(run.err())
                    .contains("labels.csv:2: label 'on-topic' (expected a label of " + topics + ": sport, world;");
        }
    }

    /** A copy of training data by another name is found by its sentences, counted, named and left out. */
    @Test
    void articlesThatTheModelKnowsAreNamedAndLeftOut() throws IOException {
        String known = Files.readString(Run.SEEDS.resolve("labels.csv"));
        StringBuilder fresh = new StringBuilder(known.lines().findFirst().orElseThrow()).append('\n');
        for (int i = 0; i < 6; i++) {
            fresh.append("new,").append(2 * i).append(",on-topic,body,The envoys of both countries met for round ");
            fresh.append(i).append(" of their talks on the river border.\n");
            fresh.append("new,").append(2 * i + 1).append(",spam,promo,Subscribe now and get ");
            fresh.append(i).append(" months for free\n");
        }
        String rows = known + fresh.substring(fresh.indexOf("\n") + 1);
        String leftOut = "excluded  5 articles that the model was trained on: 000_e9ef81e98f718a95, ";
        Run tune = Run.in(root, rows, "tune", "-", "-m", model, "--min-kept", "0.9");
        assertThat(tune.out()).contains("12 paragraphs (6 spam) in 1 article", leftOut);
        Run compare = Run.in(root, rows, "compare", model, model, "-");
        assertThat(compare.out()).contains("12 paragraphs in 1 article", leftOut.replace("the model", "either model"));
        assertThat(Run.in(root, rows, "evaluate", "-", "-m", model).out())
                .contains("12 paragraphs scored", "excluded: 5 articles that the model was trained on: 000_");
        for (Object[] verb : new Object[][] {
            {"evaluate", "-", "-m", model, "--json", "-"},
            {"tune", "-", "-m", model, "--min-kept", "0.9", "--json", "-"},
            {"compare", model, model, "-", "--json", "-"}
        }) {
            JsonNode leaked = JSON.readTree(Run.in(root, rows, verb).out()).path("leaked");
            assertThat(leaked.path("count").asInt()).isEqualTo(5);
            assertThat(leaked.path("articles")).hasSize(5);
        }
        // Other bytes, the same articles: nothing is left that the model does not know.
        Run all = Run.in(root, known + "\n", "tune", "-", "-m", model, "--min-kept", "0.9");
        assertThat(all.err()).contains("the model was trained on all of these articles");
    }

    @Test
    void figuresMayBeHadAsJson() throws IOException {
        Path file = root.resolve("tune.json");
        Run text = Run.in(root, "", "tune", Run.SEEDS, "--anyway", "-m", model, "--min-kept", "0.9", "--json", file);
        assertThat(text.out()).contains("result    ");
        JsonNode tuning = JSON.readTree(file.toFile());
        assertThat(tuning.path("spam").asInt()).isEqualTo(24);
        assertThat(tuning.path("drop").asDouble())
                .isGreaterThanOrEqualTo(tuning.path("review").asDouble());
        assertThat(tuning.path("trainedOn").size()).isPositive();
        Run tune = Run.in(root, "", "tune", Run.SEEDS, "--anyway", "-m", model, "--min-kept", "0.9", "--json", "-");
        assertThat(tune.out()).isEqualTo(Files.readString(file));
        JsonNode same = JSON.readTree(Run.in(root, "", "compare", model, model, Run.SEEDS, "--json", "-")
                .out());
        assertThat(same.path("f1").path("difference").asDouble()).isZero();
        assertThat(same.path("f1").path("interval95").size()).isEqualTo(2);
        assertThat(same.path("mcNemar").asDouble()).isEqualTo(1);
        assertThat(same.path("sentence").asText()).contains("the same prediction for every row");
    }

    @Test
    void aDashIsStandardInputAndOutputEverywhere() throws IOException {
        String labels = Files.readString(Run.SEEDS.resolve("labels.csv"));
        Run train = Run.in(root, labels, "train", "-", "-o", root.resolve("dash/m.psm"));
        assertThat(train.code()).as(train.err()).isZero();
        assertThat(train.out()).startsWith("data      standard input: 5 articles, 99 paragraphs");
        Run scores = Run.in(root, labels, "evaluate", "-", "-m", model, "--json", "-");
        assertThat(JSON.readTree(scores.out()).path("scored").asInt()).isEqualTo(99);
        Run page = Run.in(root, labels, "evaluate", "-", "-m", model, "--report", "-");
        assertThat(page.out()).startsWith("<!doctype html>").endsWith("</html>\n");
        assertThat(page.err()).contains("standard input: 5 articles, 99 paragraphs scored");
        byte[] bytes = Files.readAllBytes(model);
        Run inspect = Run.in(root, new ByteArrayInputStream(bytes), "inspect", "-");
        assertThat(inspect.out())
                .contains(
                        "file         standard input",
                        "calibration = none: the weights include a scaling on held-out folds",
                        "): drop from 0.5");
        Path article = Run.SEEDS.resolve("000_e9ef81e98f718a95.txt");
        assertThat(Run.in(root, new ByteArrayInputStream(bytes), "classify", article, "-m", "-")
                        .out())
                .isEqualTo(Run.in(root, "", "classify", article, "-m", model).out());
        for (Object[] wrong : new Object[][] {
            {"evaluate", Run.SEEDS, "--json", "-", "--report", "-"},
            {"tune", Run.SEEDS, "--cost", "fp=1,fn=1", "--json", "-", "-o", "-"},
            {"train", "-o", "-", "--report", "-"}
        }) {
            assertThat(Run.in(root, "", wrong).code()).isEqualTo(ExitCode.WRONG_USAGE);
        }
    }

    @Test
    void trainAndEvaluateWriteAPageThatTellsItsCommand() throws IOException {
        Path page = root.resolve("pages/train.html");
        Run train = Run.in(root, "", "train", Run.SEEDS, "-o", root.resolve("p/m.psm"), "--report", page);
        assertThat(train.code()).isZero();
        assertThat(train.err()).contains("report    " + page);
        assertThat(Files.readString(page))
                .contains(
                        "Would more data help?",
                        "held out from training",
                        "parasift train seeds -o m.psm --report train.html");
        Path other = root.resolve("pages/evaluate.html");
        Run evaluate = Run.in(root, "", "evaluate", Run.SEEDS, "-m", model, "--report", other);
        assertThat(evaluate.code()).isZero();
        assertThat(Files.readString(other))
                .contains("these scores do not predict its performance on other data")
                .doesNotContain("Would more data help?");
        byte[] first = Files.readAllBytes(other);
        Run.in(root, "", "evaluate", Run.SEEDS, "-m", model, "--report", other);
        assertThat(Files.readAllBytes(other)).isEqualTo(first);
    }
}
