import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.parasift.classify.Calibration;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Explanation;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Reason;
import org.parasift.classify.RunSmoothing;
import org.parasift.classify.Session;
import org.parasift.classify.Trees;
import org.parasift.classify.Trees.Node.Leaf;
import org.parasift.classify.Trees.Node.Split;
import org.parasift.classify.Verdict;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureNames;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Idf;
import org.parasift.features.Knowledge;
import org.parasift.features.Weighting;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.TokenizedArticle;

/** Models made by hand, with weights that are given: what they say is arithmetic and stays. */
public final class UseModels {
    private static final List<String> LABELS = List.of("on-topic", "spam");
    private static final FeatureRecipe RECIPE = FeatureRecipe.parse(
            "recipe 1\ntokens accent-apostrophe\nwords orders=1,2\nrepetition\nweighting tf=binary idf=no norm=l2\n");

    public static void main(String[] args) throws IOException {
        linear();
        trees();
        calibrations();
        files();
    }

    private static void linear() throws IOException {
        Map<String, Long> keys = keys("Troops leave the border", "Read more", "Troops leave the border");
        long[] key = {keys.get("word:read more"), keys.get("repetition:equal"), keys.get("word:troops")};
        Model model = Model.linear(
                RECIPE, LABELS, Link.SOFTMAX, new double[] {0, -1}, key, new double[] {0, 5, 0, 4, 0, -0.75});
        ParagraphClassifier classifier = ParagraphClassifier.of(model);
        Article article = Article.of("a", List.of("Troops leave the border", "Read more", "Troops leave the border"));
        for (Verdict verdict : classifier.classify(article)) {
            say(
                    "verdict",
                    verdict.paragraph().index() + " " + verdict.label() + " " + verdict.decision() + " "
                            + (verdict.probability() == verdict.probability(verdict.label())) + " "
                            + verdict.probability("other"));
        }
        Verdict alone = classifier.classifyText("nothing known");
        Probabilities probabilities = alone.probabilities();
        say(
                "prior",
                round(probabilities.of("spam")) + " " + round(probabilities.get(0)) + " " + probabilities.labels() + " "
                        + round(probabilities.toArray()[1]) + " "
                        + !probabilities.toString().isEmpty());
        Explanation why = classifier.explain(article, 1);
        double sum = 0;
        for (Reason reason : why.reasons()) {
            sum += reason.contribution();
        }
        Reason strongest = why.strongest(1).get(0);
        say(
                "explanation",
                why.label() + " " + why.output() + " " + (sum == why.score()) + " " + strongest.feature() + " "
                        + (strongest.value() > 0) + " " + why.verdict().label());
        Session session = classifier.session();
        session.open(article);
        say("session", session.paragraphs() + " " + session.classify(1) + " " + (session.probability(1) > 0.5));
        session.open("nothing known");
        say(
                "session of a text",
                session.paragraphs() + " " + session.classify(0) + " " + round(session.probability(1)));
        session.open("xx nothing known".toCharArray(), 3, 16);
        say("session of chars", session.classify(0) + " " + round(session.probability(1)));
        say(
                "model",
                model.labels() + " " + model.link() + " " + model.size() + " "
                        + model.trees().isPresent() + " "
                        + model.judgesSubject() + " " + (model.anySubject() == model) + " "
                        + model.smoothing().isPresent() + " "
                        + model.knowledge().equals(Knowledge.NONE) + " "
                        + model.recipe().equals(RECIPE));
        for (int row = 0; row < model.size(); row++) {
            if (model.key(row) == key[1]) {
                say("weight", round(model.weight(row, 0)) + " " + round(model.weight(row, 1)));
            }
        }
        Model dressed = model.with(new DecisionPolicy("spam", 0.2, 0.6))
                .with(new Calibration.Platt(1, 0))
                .withManifest(Map.of("made", "by hand"))
                .withNames(Map.of(key[1], "repetition:equal"))
                .withGolden(List.of("Read more", "Troops"));
        say(
                "dressed",
                dressed.policy().drop() + " " + ((Calibration.Platt) dressed.calibration()).slope() + " "
                        + dressed.manifest() + " " + dressed.names().values());
        say("compact", dressed.compact(2).size());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ModelFile.write(dressed, out);
        Model read = ModelFile.read(new ByteArrayInputStream(out.toByteArray()));
        say(
                "written and read",
                read.manifest() + " " + read.size() + " " + read.policy().equals(dressed.policy()));

        Model weighted = Model.linear(
                FeatureRecipe.texts().with(Weighting.TFIDF),
                List.of("a", "b", "c"),
                Link.ONE_VS_REST,
                new double[] {1, 2, 3},
                new long[] {1},
                new double[] {1, 2, 3},
                Idf.of(new long[] {1}, new float[] {1}));
        say(
                "three labels with idf",
                ParagraphClassifier.of(weighted).classifyText("x").label());
        Model plain = Model.linear(
                FeatureRecipe.texts(),
                LABELS,
                Link.SOFTMAX,
                new double[] {0, 1},
                new long[0],
                new double[0],
                Knowledge.NONE);
        say("no features", ParagraphClassifier.of(plain).classifyText("zzz").label());
        refuses(
                "labels that are not sorted",
                () -> Model.linear(
                        FeatureRecipe.texts(),
                        List.of("b", "a"),
                        Link.SOFTMAX,
                        new double[2],
                        new long[0],
                        new double[0]));
    }

    private static void trees() {
        FeatureRecipe recipe =
                FeatureRecipe.parse("recipe 1\ntokens\nrepetition\nweighting tf=binary idf=no norm=none\n");
        List<String> columns = recipe.compile().columns();
        int equal = columns.indexOf("repetition:equal");
        Trees one = Trees.builder(columns, new double[] {-1})
                .tree(0, new Split(equal, 0.5f, true, new Leaf(-1, 3), new Leaf(3, 1)))
                .build();
        Trees two = Trees.builder(columns, new double[] {0, 0})
                .all(0, one)
                .tree(1, new Leaf(-2, 1))
                .build();
        float[] row = new float[columns.size()];
        row[equal] = 1;
        say(
                "trees",
                one.outputs() + " " + one.size() + " " + one.columns().equals(columns) + " " + one.score(row) + " "
                        + one.asked() + " " + Arrays.toString(two.score(new float[][] {row})) + " "
                        + one.times(2).score(row) + " "
                        + two.difference().outputs());
        Split split = new Split(0, 1f, false, new Leaf(1, 2), new Leaf(2, 3));
        say(
                "node",
                split.cover() + " " + split.column() + " " + split.threshold() + " " + split.missingBelow() + " "
                        + ((Leaf) split.below()).value() + " " + split.other().cover());
        Model model =
                Model.trees(recipe, LABELS, Link.EITHER, two, Knowledge.NONE).with(new RunSmoothing(1, 0.5));
        say(
                "either",
                model.trees().isPresent() + " " + model.smoothing().get().output() + " "
                        + model.smoothing().get().step());
        Article article = Article.of("a", List.of("The same line", "The same line"));
        for (Verdict verdict : ParagraphClassifier.of(model).classify(article)) {
            say("verdict of trees", verdict.label() + " " + round(verdict.probability("spam")));
        }
    }

    private static void calibrations() {
        Calibration.Curve platt = new Calibration.Platt(2, 1);
        Calibration.Isotonic isotonic = new Calibration.Isotonic(List.of(0.2, 0.8), List.of(0.1, 0.9));
        Calibration each = new Calibration.PerLabel(List.of(platt, isotonic, new Calibration.None()));
        double[] pair = {0.4, 0.6};
        isotonic.apply(pair);
        double[] three = {0.2, 0.3, 0.5};
        each.apply(three);
        say(
                "calibrations",
                round(platt.apply(0.5)) + " " + round(isotonic.apply(0.5)) + " " + round(pair[1]) + " "
                        + round(three[0] + three[1] + three[2]) + " " + each.labels() + Calibration.NONE.labels()
                        + platt.labels() + " "
                        + isotonic.from() + isotonic.to());
        double[] scores = {0, 1};
        Link.SOFTMAX.apply(scores);
        double[] either = {-3, 1};
        Link.EITHER.apply(either);
        say("links", round(scores[1]) + " " + round(either[1]) + " " + Link.valueOf("ONE_VS_REST"));
        DecisionPolicy policy = new DecisionPolicy("spam", 0.2, 0.5);
        say(
                "policy",
                policy.decide(0.1) + " " + policy.decide(0.2) + " " + policy.decide(0.5) + " "
                        + DecisionPolicy.STANDARD.dropLabel() + " "
                        + List.of(Decision.KEEP, Decision.REVIEW, Decision.DROP) + " "
                        + policy.dropLabel() + policy.review());
        refuses("policy upside down", () -> new DecisionPolicy("spam", 0.6, 0.5));
        refuses("slope below 0", () -> new Calibration.Platt(-1, 0));
        Verdict verdict = new Verdict(
                new Paragraph(0, 0, 0, 1),
                "spam",
                0.9,
                Decision.DROP,
                ParagraphClassifier.of(Model.linear(
                                FeatureRecipe.texts(), LABELS, Link.SOFTMAX, new double[2], new long[0], new double[0]))
                        .classifyText("x")
                        .probabilities());
        say(
                "explanation by hand",
                new Explanation(verdict, "spam", 0, 1, List.of(new Reason("bias", 1, 1)))
                        .strongest(5)
                        .size());
    }

    private static void files() throws IOException {
        Path file = Files.createTempFile("release", ".psm");
        try {
            Files.writeString(file, "no model");
            ModelFile.read(file);
            say("a text file", "accepted");
        } catch (ModelFormatException e) {
            say("a text file", "ModelFormatException " + (e.getMessage() != null));
        } finally {
            Files.delete(file);
        }
        try {
            ParagraphClassifier.load(file);
        } catch (IOException e) {
            say("a missing file", "IOException");
        }
        say(
                "exceptions",
                new ModelFormatException("x").getMessage() + new ModelFormatException("y", null).getMessage());
    }

    private static Map<String, Long> keys(String... paragraphs) {
        FeatureExtractor extractor = RECIPE.compile();
        TokenizedArticle article = TokenizedArticle.of(Article.of("x", List.of(paragraphs)), extractor.tokenizer());
        FeatureNames names = new FeatureNames();
        for (int p = 0; p < paragraphs.length; p++) {
            extractor.extract(article, p, names);
        }
        Map<String, Long> keys = new TreeMap<>();
        names.byKey().forEach((key, name) -> keys.put(name, key));
        return keys;
    }

    private static double round(double value) {
        return Math.rint(value * 1e6) / 1e6;
    }

    private static void refuses(String what, Runnable action) {
        try {
            action.run();
            say(what, "accepted");
        } catch (IllegalArgumentException e) {
            say(what, "IllegalArgumentException");
        }
    }

    private static void say(String what, Object value) {
        System.out.println(what + ": " + value);
    }
}
