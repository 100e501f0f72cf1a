package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.tree.Trees.Node.Leaf;
import org.parasift.classify.internal.math.tree.Trees.Node.Split;
import org.parasift.classify.internal.model.BoostedEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.Runs;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.html.Html;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.Outcome;

class ReportTest {
    private static final Path SEEDS = Path.of(System.getProperty("parasift.root", ".."), "seeds");

    private static Report seedReport;

    @TempDir
    Path folder;

    @BeforeAll
    static void trainOnTheSeeds() throws IOException {
        seedReport = ofSeeds();
    }

    /** Trains and reports, as the program does. */
    static Report trained(TrainingData data, TrainingOptions.Builder options, String command) {
        Findings findings = new Findings();
        Progress progress = new Progress() {
            @Override
            public void step(String what, int done, int of) {}

            @Override
            public boolean readsFoldModels() {
                return true;
            }

            @Override
            public void fold(Optional<Model> model, List<Prediction> predictions) {
                findings.add(model, predictions);
            }
        };
        Outcome.SingleLabel result = Runs.train(data, options, progress);
        findings.add(Optional.empty(), result.predictions()); // the calibrated ones
        LearningCurve curve = LearningCurve.of(
                result.corpus(),
                result.split(),
                result.learner()::apply,
                options.build().seed(),
                kept -> {});
        return new Report(
                result.corpus(),
                Optional.of(result.split()),
                result.evaluation(),
                result.predictions(),
                result.model(),
                findings,
                Optional.of(curve),
                result.warnings().stream().map(String::valueOf).toList(),
                command);
    }

    @Test
    void aRuleIsBeatenClearlyOnlyBeyondChance() {
        assertThat(SummarySection.verdict(true, 0.99, 0.979)).isEqualTo("is significantly worse");
        assertThat(SummarySection.verdict(true, 0.95, 0.979)).isEqualTo("is significantly better");
        assertThat(SummarySection.verdict(false, 1, 0.979)).isEqualTo("scores lower, but not significantly");
        assertThat(SummarySection.verdict(false, 0.95, 0.979)).isEqualTo("scores higher, but not significantly");
        assertThat(SummarySection.verdict(false, 1, 1)).isEqualTo("scores the same");
    }

    @Test
    @Tag("slow")
    void candidatesAreComparedBeforeTheDetails() throws IOException {
        Decisions decisions = new Decisions(10, 8, 0, 0, 10, 100);
        ModelSelection selection = new ModelSelection(
                List.of(
                        new ModelSelection.Candidate("fine-tuned", true, Optional.of(decisions), Optional.empty()),
                        new ModelSelection.Candidate("<built-in>", false, Optional.empty(), Optional.empty())),
                "its spam F1 is higher");
        Report compared = new Report(
                seedReport.corpus(),
                seedReport.split(),
                seedReport.evaluation(),
                seedReport.predictions(),
                seedReport.model(),
                seedReport.findings(),
                seedReport.learning(),
                seedReport.warnings(),
                seedReport.command(),
                Optional.of(selection));
        assertThat(compared.html())
                .containsSubsequence(
                        "<b>fine-tuned</b>, because its spam F1 is higher.",
                        "fine-tuned (chosen)</th><td>0.800</td><td>98.0%</td>",
                        "&lt;built-in&gt;</th><td>–</td>",
                        "<nav>")
                .doesNotContain("unseen sites");
    }

    /** Five articles decide nothing, however good the score. */
    @Test
    void thePageOfAFewArticlesClaimsNothing() throws IOException {
        assertThat(seedReport.html())
                .containsPattern("<b>built-in.*</b> scores spam F1 ")
                .contains("There are too few articles to say whether more would help.")
                .doesNotContain("is significantly", "should help", "helps little");
    }

    /** Three articles: one with errors in the middle, one of which no row is sure. */
    @Test
    @Tag("slow")
    void articlesAreCountedOnceAndThoseWithMostErrorsComeFirst() throws IOException {
        String story = ",on-topic,yes,The ministers of both countries met in the capital on Tuesday for talks.\n";
        Path csv = Files.writeString(
                folder.resolve("rows.csv"),
                "article,paragraph,label,sure,text\nright,0" + story + "right,1,spam,yes,Follow us\nwrong,0"
                        + story.replace("on-topic", "spam") + "wrong,1,on-topic,yes,Follow us\n"
                        + "unsure,0,spam,no,Follow us\n");
        Outcome.SingleLabel model = Runs.fromScratch(SEEDS);
        Corpus corpus = CorpusReader.readCsv(csv, CsvColumns.USUAL);
        ParagraphClassifier classifier = ParagraphClassifier.of(model.model());
        Evaluation evaluation = Evaluation.of(classifier, corpus);
        List<Prediction> predictions =
                Prediction.of(classifier, evaluation.scores().labels(), corpus.counted());
        Findings findings = new Findings();
        findings.add(Optional.of(model.model()), predictions);
        String html = new Report(
                        corpus,
                        Optional.empty(),
                        evaluation,
                        predictions,
                        model.model(),
                        findings,
                        Optional.empty(),
                        List.of(),
                        "evaluate")
                .html();
        assertThat(html)
                .contains(
                        "4 paragraphs of 2 articles scored, 1 excluded as unsure, including all of 1 further article.",
                        "Showing 2 of 2 articles, most errors first.")
                .containsSubsequence("<h3>wrong</h3>", "<h3>right</h3>");
    }

    @Test
    void linesThatStandInOtherPartsAreCounted() throws IOException {
        assertThat(ofArticles(4).html()).contains("memorized them: 8 of 40.");
    }

    /** Half of each article is the site's menu, so all are held out together and nothing is left to learn from. */
    @Test
    void articlesThatAreOneGroupHaveAPageWithoutALearningCurve() throws IOException {
        assertThat(ofArticles(1).html()).contains("There are too few articles to say whether more would help.");
    }

    /** Eight articles of so many sentences, and a line that all have. */
    private Report ofArticles(int sentences) throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (int a = 0; a < 8; a++) {
            for (int p = 0; p < sentences; p++) {
                String own = a + "x" + p;
                rows.append("%d,%d,on-topic,The a%s b%s met c%s and d%s.%n".formatted(a, p, own, own, own, own));
            }
            rows.append(a + "," + sentences + ",spam,Follow us\n");
        }
        Path csv = Files.writeString(folder.resolve("menu.csv"), rows);
        return trained(Runs.read(csv), Runs.oneTrainer(), "train");
    }

    private static Report ofSeeds() throws IOException {
        return trained(Runs.read(SEEDS), Runs.oneTrainer(), "parasift train seeds");
    }

    /** A CSV file whose every cell tries to break out of the page. */
    static Path hostile(Path folder) throws IOException {
        String evil =
                "</p></style><script>alert(1)</script><img src=http://example.org/x onerror=alert(2)>' & \u202E\u0007";
        StringBuilder rows = new StringBuilder("article,paragraph,label,kind,site,text\n");
        for (int a = 0; a < 12; a++) {
            for (int p = 0; p < 4; p++) {
                String label = p == 3 ? "spam" : "on-topic";
                rows.append("\"a")
                        .append(a)
                        .append(evil)
                        .append("\",")
                        .append(p)
                        .append(',')
                        .append(label);
                rows.append(",\"k").append(evil).append("\",\"s").append(evil).append("\",\"");
                rows.append(p == 3 ? "Follow us " : "The minister number ")
                        .append(a * 7919 % 101)
                        .append(p);
                rows.append(' ').append(evil).append("x".repeat(300)).append("\"\n");
            }
        }
        return Files.writeString(folder.resolve("hostile<b>.csv"), rows);
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void thePageHasAllItsParts() throws IOException {
        String html = seedReport.html();
        for (String id : List.of(
                "verdict",
                "data",
                "confusion",
                "curves",
                "precision-recall",
                "reliability",
                "histogram",
                "kinds",
                "learning",
                "features",
                "leaks",
                "errors",
                "articles",
                "provenance")) {
            assertThat(html).contains("id=\"" + id + "\"");
        }
        assertThat(html)
                .contains(
                        "On 99 paragraphs of 5 articles held out from training, the model removes",
                        "99 paragraphs are too few to estimate performance on other data.",
                        "2 articles in 1 cluster share text",
                        "memorized them: 0 of 99.",
                        "Showing 3 of 3 errors, most confident first.",
                        "@media print",
                        "prefers-color-scheme: dark",
                        "parasift train seeds",
                        "SHA-256 of labels.csv",
                        ">K</span>",
                        ">D</span>",
                        "For spam: ");
        assertThat(html.split("<article>", -1)).hasSize(6);
        assertThat(html)
                .as("the summary comes first, and the articles are collapsed")
                .containsSubsequence(
                        "Spam F1</p>", "Bar chart: Spam F1", "<nav>", "<details><summary>Showing 5 of 5 articles");
    }

    @Test
    void theSameReportGivesTheSameBytesInAnyLocale() throws IOException {
        String first = seedReport.html();
        Locale usual = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
            assertThat(ofSeeds().html()).isEqualTo(first);
        } finally {
            Locale.setDefault(usual);
        }
    }

    @Test
    void noTextBreaksOut() throws IOException {
        String html = trained(Runs.read(hostile(folder)), Runs.oneTrainer(), "parasift '<script>'")
                .html();
        assertThat(html)
                .doesNotContainIgnoringCase("<script")
                .doesNotContain("<img", "\u202E", "\u0007", "hostile<b>")
                .contains("&lt;script&gt;alert(1)&lt;/script&gt;", "id=\"sites\"");
        assertThat(html.split("</style>", -1)).hasSize(2);
    }

    @Test
    void otherLabelsHaveTheirOwnVerdict() throws IOException {
        StringBuilder rows = new StringBuilder("topic,body\n");
        for (int i = 0; i < 90; i++) {
            rows.append(List.of("sport,the team scored ", "world,the minister signed ", "tech,a chip of ")
                            .get(i % 3))
                    .append(i)
                    .append('\n');
        }
        Path csv = Files.writeString(folder.resolve("rows.csv"), rows);
        CsvColumns columns = CsvColumns.USUAL.withLabel("topic").withText("body");
        String html = trained(
                        TrainingData.of(CorpusReader.readCsv(csv, columns), columns),
                        TrainingOptions.builder().addTrainer(TrainerSpec.parse("naive-bayes")),
                        "parasift train rows.csv")
                .html();
        assertThat(html)
                .contains("the model has an accuracy of 1.000", "For tech", "Showing 40 of 90 texts, most errors")
                .doesNotContain("spam found");
    }

    /** A page about a finished model, as {@code evaluate} writes it. */
    private static Report evaluated(Model model) throws IOException {
        Corpus corpus = CorpusReader.readSeeds(SEEDS);
        ParagraphClassifier classifier = ParagraphClassifier.of(model);
        List<Prediction> predictions = Prediction.of(classifier, model.labels(), corpus.counted());
        Findings findings = new Findings();
        findings.add(Optional.of(model), predictions);
        return new Report(
                corpus,
                Optional.empty(),
                Evaluation.of(model.labels(), corpus, predictions),
                predictions,
                model,
                findings,
                Optional.empty(),
                List.of(),
                "parasift evaluate seeds");
    }

    /** Spam is what is short; how sure that is depends on a single threshold. */
    private static Model trees() {
        Recipe recipe = Recipe.parse("""
                recipe 1
                tokens accent-apostrophe
                shape
                repetition
                weighting tf=count idf=no norm=l2
                """);
        List<String> columns = recipe.compile(Knowledge.NONE).columns();
        Trees trees = Trees.builder(columns, new double[] {0})
                .tree(0, new Split(columns.indexOf("shape:chars"), 60, true, new Leaf(1, 40), new Leaf(-2, 60)))
                .build();
        return ModelImpl.of(BoostedEngine.of(recipe, List.of("on-topic", "spam"), trees));
    }

    @Test
    void theVerdictFollowsTheThresholdsNotTheLikelierLabel() throws IOException {
        Report even = evaluated(trees());
        assertThat(even.html()).contains("the model removes ").doesNotContain("(drop threshold");
        long spam = even.evaluation().scores().count("spam", "spam");
        assertThat(spam).isPositive();
        // logistic(1) is 0.73: all that is short would be called spam and is only to be reviewed.
        Report careful = evaluated(trees().withPolicy(new DecisionPolicy("spam", 0.6, 0.9)));
        assertThat(careful.html())
                .contains(
                        "the model (drop threshold 0.9, review threshold 0.6) removes 0.0% of the spam and 0.0%",
                        "review from 0.6, drop from 0.9.", ">R</span>");
        assertThat(careful.evaluation().scores().count("spam", "spam")).isZero();
        assertThat(careful.evaluation().scores().count("spam", "on-topic"))
                .isEqualTo(even.evaluation().scores().label("spam").support());
        assertThat(careful.findings().worst())
                .allSatisfy(row -> assertThat(row.example().label()).isEqualTo("spam"));
    }

    @Test
    void treesShowWhatTheirColumnsContribute() throws IOException {
        String html = evaluated(trees()).html();
        assertThat(html)
                .contains("Mean absolute contribution", "<span>characters</span>", "for spam in ")
                .doesNotContain("NaN", "no named weights", "repetition:");
    }

    @Test
    void thePolicyAllowsThisStyleSheetAndNothingElse() throws Exception {
        String html = evaluated(trees()).html();
        String style = html.substring(html.indexOf("<style>") + 7, html.indexOf("</style>"));
        byte[] hash = java.security.MessageDigest.getInstance("SHA-256")
                .digest(style.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        assertThat(html)
                .contains("content=\"default-src 'none'; style-src 'sha256-"
                        + java.util.Base64.getEncoder().encodeToString(hash)
                        + "'; img-src data:; base-uri 'none'; form-action 'none'\"")
                .doesNotContain("unsafe", " style=", "<script");
    }

    /** No bar stands higher than the axis says, and the axis is named at its end. */
    @Test
    void theScaleOfTheHistogramEndsAtARoundNumber() throws IOException {
        long[][] cases = {{1, 1}, {2, 2}, {3, 5}, {73, 75}, {100, 100}, {101, 150}, {201, 250}, {4047, 4500}};
        for (long[] most : cases) {
            assertThat(Charts.roundedUp(most[0])).as("" + most[0]).isEqualTo(most[1]);
        }
        String html = evaluated(trees()).html();
        String plot = html.substring(html.indexOf("Histogram of probabilities"));
        List<Integer> ticks = new ArrayList<>();
        Matcher tick = Pattern.compile("text-anchor=\"end\">([0-9]+)</text>")
                .matcher(plot.substring(0, plot.indexOf("</svg>")));
        while (tick.find()) {
            ticks.add(Integer.parseInt(tick.group(1)));
        }
        assertThat(ticks).isSorted().doesNotHaveDuplicates().hasSizeGreaterThan(3);
        assertThat(ticks.getLast()).isGreaterThan(30);
        assertThat(plot).contains("class=\"tick\" x=\"51.0\" y=\"16.0\"");
    }

    @Test
    void textIsCutBetweenCharacters() {
        assertThat(Html.cut("abc", 3)).isEqualTo("abc");
        assertThat(Html.cut("ab\uD83D\uDE00c", 3)).isEqualTo("ab… (3 more characters)");
        assertThat(Html.escape("a\uD83D<\"'&>")).isEqualTo("a\uFFFD&lt;&quot;&#39;&amp;&gt;");
        assertThat(Html.escape("\uD83D\uDE00\r")).isEqualTo("\uD83D\uDE00\uFFFD");
    }
}
