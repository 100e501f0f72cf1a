package org.parasift.bench.quality;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.parasift.classify.FixedRule;
import org.parasift.train.internal.settings.Settings;

/** The training settings for one row of the {@link CostBenefitRun}. */
record ModelVariant(String name, Settings settings) {
    private static final List<String> ENSEMBLES = List.of(
            "first-stage.boilerplate", "first-stage.unrelated", "second-stage.boilerplate", "second-stage.unrelated");

    private static final String SENTENCE_SCORES = "line:(sentences|(best|worst)-sentence.*)";
    private static final String SAME_SHAPE = "context:same-shape.*";
    private static final String ENDINGS =
            "line:(ending|note-mark|copy-.*)|context:(ending-.*|.*heading.*|from-own-section|from-handle)";

    /** Returns the built-in settings with every rule and without pruning, from which the variants differ. */
    static Settings reference() {
        return Settings.defaults().with("omitted-rules", "").with("pruning.text-score-size", 1_000_000);
    }

    /** Reduces settings for a smoke test. */
    static Settings small(Settings settings) {
        Settings small = settings.with("word-vectors.vector-size", 8).with("word-vectors.contrastive.epochs", 0);
        for (String ensemble : ENSEMBLES) {
            small = small.with(ensemble + ".rounds", 10);
        }
        for (String count : List.of("splice-count", "layout-count", "page-count", "damage.count")) {
            small = small.with("second-stage." + count, 20);
        }
        return small.with("first-stage.boilerplate.splice-count", 30).with("first-stage.unrelated.splice-count", 30);
    }

    /** Lists all variants by the title of their table. The first is the reference, and the second the built-in model. */
    static Map<String, List<ModelVariant>> byKind(Settings reference, Settings builtIn) {
        Map<String, List<ModelVariant>> variants = new LinkedHashMap<>();
        variants.put(
                "Reference and built-in model",
                List.of(
                        new ModelVariant("reference", reference),
                        new ModelVariant("built-in settings", builtIn),
                        new ModelVariant("reference, seed 2", reference.with("seed", 2)),
                        new ModelVariant("reference, seed 3", reference.with("seed", 3))));
        variants.put("Without a feature family", families(reference));
        variants.put("Without a word score", wordScores(reference));
        variants.put("Without a group of second-stage features", secondStageFeatures(reference));
        variants.put("Fewer or smaller trees", ensembles(reference));
        variants.put("Fewer weights", weights(reference));
        variants.put("Several changes together", combined(reference));
        variants.put("Without a rule", rules(reference));
        return variants;
    }

    /** Lists variants without one feature family. */
    private static List<ModelVariant> families(Settings reference) {
        List<ModelVariant> variants = new ArrayList<>();
        for (String family :
                List.of("meaning", "passages", "cohesion", "repetition", "cues", "runs", "position", "shape")) {
            variants.add(new ModelVariant(family, reference.with("first-stage.omitted-features", family)));
        }
        return variants;
    }

    /** Lists variants without the columns of one word score. */
    private static List<ModelVariant> wordScores(Settings reference) {
        return List.of(
                hiding("spam", reference, "", "text:spam.*|line:(best|worst)-sentence"),
                hiding("headline", reference, "", "text:headline"),
                hiding("page", reference, "second", "text:page|line:best-sentence-page|context:page-.*"),
                hiding("comment", reference, "second", "text:comment|context:comment(s-around|-shift)"),
                hiding("notice", reference, "second", "text:notice|line:best-sentence-notice|context:notice-.*"),
                hiding("error page", reference, "second", "(text|context):error-page"));
    }

    /** Lists variants without one group of second-stage features. */
    private static List<ModelVariant> secondStageFeatures(Settings reference) {
        return List.of(
                hiding("words shared with the story", reference, "second", "context:(not-)?in-story.*"),
                hiding("lines of the same shape", reference, "second", SAME_SHAPE),
                hiding("sentence scores", reference, "second", SENTENCE_SCORES),
                hiding(
                        "personal pronouns and reported speech",
                        reference,
                        "second",
                        "line:(i|we|you|reported)|context:(personal|reported)-.*"),
                hiding(
                        "line forms",
                        reference,
                        "second",
                        "(markdown|database|timeline):.*|line:(related|below-related|pointer|credit|author|note|caption"
                                + "|post|number|subheading|introduction|table|update|comment-marker|copies.*)"
                                + "|context:(links-around|numbers-around|from-headline|.*comment-markers?)"),
                hiding("endings and headings", reference, "second", ENDINGS));
    }

    /** Lists variants without one ensemble, and with fewer or smaller trees. */
    private static List<ModelVariant> ensembles(Settings reference) {
        return List.of(
                without("first stage, boilerplate: none", reference, ENSEMBLES.get(0), ".*"),
                without("first stage, unrelated text: none", reference, ENSEMBLES.get(1), ".*"),
                without("second stage, boilerplate: none", reference, ENSEMBLES.get(2), "(?!context:site-spam$).*"),
                without("second stage, unrelated text: none", reference, ENSEMBLES.get(3), "(?!context:foreign-).*"),
                fewerTrees("first stage: half the trees", reference, "first"),
                fewerTrees("second stage: half the trees", reference, "second"),
                smallerTrees("first stage: depth 4", reference, "first"),
                smallerTrees("second stage: depth 4", reference, "second"));
    }

    /** Lists variants with fewer weights. */
    private static List<ModelVariant> weights(Settings reference) {
        return List.of(
                new ModelVariant(
                        "word scores: pruned to 131,000 features", reference.with("pruning.text-score-size", 131_000)),
                new ModelVariant(
                        "word scores: retrained with a third of the features",
                        reference.with("text-scores.vocabulary-size", 50_000)),
                new ModelVariant("word vectors: half the length", reference.with("word-vectors.vector-size", 32)));
    }

    /** Lists variants that combine the changes whose separate effects are within chance. */
    private static List<ModelVariant> combined(Settings reference) {
        Settings settings = fewerTrees("", fewerTrees("", reference, "first").settings, "second").settings;
        settings = hiding("", settings, "second", SENTENCE_SCORES).settings;
        settings = hiding("", settings, "second", SAME_SHAPE).settings.with("first-stage.omitted-features", "runs");
        return List.of(
                new ModelVariant("half the trees; no runs, sentence scores or lines of the same shape", settings),
                hiding("the same, and no endings and headings", settings, "second", ENDINGS));
    }

    /** Lists variants without one hand-set rule. They are not retrained. */
    private static List<ModelVariant> rules(Settings reference) {
        return Stream.of(FixedRule.values())
                .filter(rule -> !rule.isForMarkup())
                .map(RuleAblation::name)
                .map(name -> new ModelVariant(name, reference.with("omitted-rules", name.replace(' ', '-'))))
                .toList();
    }

    /** Hides columns from the ensembles whose keys start with {@code stage}. */
    private static ModelVariant hiding(String name, Settings reference, String stage, String columns) {
        Settings settings = reference;
        for (String ensemble : ensemblesOf(stage)) {
            String key = ensemble + ".hidden-columns";
            settings = settings.with(key, reference.pattern(key) + "|" + columns);
        }
        return new ModelVariant(name, settings);
    }

    /** Reduces an ensemble to a constant in the first stage, or to a rescaled first-stage score in the second. */
    private static ModelVariant without(String name, Settings reference, String ensemble, String hidden) {
        Settings settings = reference.with(ensemble + ".hidden-columns", hidden);
        if (ensemble.startsWith("first")) {
            settings = settings.with(ensemble + ".rounds", 10).with(ensemble + ".learning-rate", "0.9");
        } else {
            settings = settings.with(ensemble + ".rounds", 40).with(ensemble + ".depth", 2);
        }
        return new ModelVariant(name, settings);
    }

    /** Halves the number of trees, and compensates with a higher learning rate. */
    private static ModelVariant fewerTrees(String name, Settings reference, String stage) {
        Settings settings = reference;
        for (String ensemble : ensemblesOf(stage)) {
            double rate = 1.5 * reference.number(ensemble + ".learning-rate");
            settings = settings.with(ensemble + ".rounds", reference.integer(ensemble + ".rounds") / 2)
                    .with(ensemble + ".learning-rate", Float.toString((float) rate));
        }
        return new ModelVariant(name, settings);
    }

    private static ModelVariant smallerTrees(String name, Settings reference, String stage) {
        Settings settings = reference;
        for (String ensemble : ensemblesOf(stage)) {
            settings = settings.with(ensemble + ".depth", 4);
        }
        return new ModelVariant(name, settings);
    }

    private static List<String> ensemblesOf(String stage) {
        return ENSEMBLES.stream().filter(key -> key.startsWith(stage)).toList();
    }
}
