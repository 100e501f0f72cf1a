package org.parasift.train.news;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.parasift.features.FeatureFamily;
import org.parasift.features.FeatureFamily.Cohesion;
import org.parasift.features.FeatureFamily.Cues;
import org.parasift.features.FeatureFamily.Meaning;
import org.parasift.features.FeatureFamily.Passages;
import org.parasift.features.FeatureFamily.Position;
import org.parasift.features.FeatureFamily.Repetition;
import org.parasift.features.FeatureFamily.Runs;
import org.parasift.features.FeatureFamily.Shape;
import org.parasift.features.FeatureFamily.SiteMemory;
import org.parasift.features.FeatureFamily.TextScores;
import org.parasift.features.FeatureFamily.WordGrams;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Orders;
import org.parasift.features.Weighting;
import org.parasift.token.Tailoring;
import org.parasift.train.fit.TreeSpec;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.trees.AuxiliaryScores;

/**
 * The hyperparameters of a tree model's first stage. The defaults come from the resource {@code trees.properties}.
 *
 * @param trees the boosting parameters for the boilerplate score
 * @param splices the number of synthetic articles from which teasers and repeats are learned
 * @param spliceWeight the weight of their rows
 * @param repeatWeight the weight of their repeats
 * @param teaserWeight the weight of their teasers
 * @param foreign the score for text from unrelated articles, if any
 * @param subject the tree score for off-topic articles, if any
 * @param selfWeight the weight of confidently predicted unlabelled paragraphs; 0 disables self-training
 * @param words the maximum size of the lexicon
 * @param dimensions the length of the word vectors
 * @param epochs the number of epochs of contrastive training; 0 disables it
 * @param textFeatures the maximum number of text score features, doubled with auxiliary scores
 * @param memory whether to count the unlabelled articles that contain each line
 * @param leftOut the feature families to omit, for ablations
 * @param auxiliaryScores whether to train the text scores for web pages, comments, notices and error pages, which the
 *     second stage uses
 */
public record NewsSettings(
        TreeSpec trees,
        int splices,
        float spliceWeight,
        float repeatWeight,
        float teaserWeight,
        Optional<Foreign> foreign,
        Optional<Subject> subject,
        float selfWeight,
        int words,
        int dimensions,
        int epochs,
        int textFeatures,
        boolean memory,
        Set<String> leftOut,
        boolean auxiliaryScores) {
    private static final WordGrams WORDS = new WordGrams(Orders.of(1, 2), true);
    private static final Weighting WORD_WEIGHTS = new Weighting(Weighting.Tf.COUNT, false, true);

    static final String SPAM_SCORE = "spam";
    static final String HEADLINE_SCORE = "headline";
    static final String SUBJECT_SCORE = "other-subjects";

    public static final NewsSettings USUAL =
            of(Settings.defaults(), Optional.of(new Subject(new TreeSpec(60, 2, 0.1, 0.8, 1, 60, 2), 2.1, 0.7)), false);

    /**
     * The settings of the built-in model of release 0.5.0. Topics are left to a separate article-level model.
     *
     * @deprecated The built-in model no longer has trees. Use {@link #USUAL}, with {@link #anySubject} for any topic.
     */
    @Deprecated(since = "0.6.0")
    public static final NewsSettings BUILT_IN = builtIn(Settings.defaults());

    /**
     * The settings of the trees that detect text from unrelated articles. They are a separate ensemble so that this
     * rare class does not cost accuracy on boilerplate.
     *
     * @param trees the boosting parameters
     * @param splices the number of synthetic articles
     * @param weight the weight of their rows
     * @param offset the log-odds subtracted from the score
     * @param factor the multiplier applied after the offset
     * @param step the log-odds added for each further paragraph in a run; see {@link
     *     org.parasift.classify.RunSmoothing}
     */
    public record Foreign(TreeSpec trees, int splices, float weight, double offset, double factor, double step) {
        public Foreign {
            if (!(factor > 0) || !(step >= 0)) {
                throw new IllegalArgumentException(
                        "factor " + factor + ", step " + step + " (expected more than 0, and 0 or more)");
            }
        }
    }

    /**
     * The settings of the trees that detect off-topic articles. The built-in model uses a topic model instead.
     *
     * @param trees the boosting parameters
     * @param offset the log-odds subtracted from the score
     * @param factor the multiplier applied after the offset
     */
    public record Subject(TreeSpec trees, double offset, double factor) {
        public Subject {
            if (!(factor > 0)) {
                throw new IllegalArgumentException("factor " + factor + " (expected more than 0)");
            }
        }
    }

    public NewsSettings {
        if (epochs < 0) {
            throw new IllegalArgumentException(epochs + " epochs (expected 0 or more)");
        }
        leftOut = Collections.unmodifiableSet(new TreeSet<>(leftOut)); // sorted: it is printed
    }

    /** Creates settings without auxiliary text scores. */
    public NewsSettings(
            TreeSpec trees,
            int splices,
            float spliceWeight,
            float repeatWeight,
            float teaserWeight,
            Optional<Foreign> foreign,
            Optional<Subject> subject,
            float selfWeight,
            int words,
            int dimensions,
            int epochs,
            int textFeatures,
            boolean memory,
            Set<String> leftOut) {
        this(
                trees,
                splices,
                spliceWeight,
                repeatWeight,
                teaserWeight,
                foreign,
                subject,
                selfWeight,
                words,
                dimensions,
                epochs,
                textFeatures,
                memory,
                leftOut,
                false);
    }

    /** Takes the values for a model with two stages, which uses neither self-training nor a line memory, from a settings file. */
    static NewsSettings builtIn(Settings settings) {
        return of(settings, Optional.empty(), true);
    }

    private static NewsSettings of(Settings settings, Optional<Subject> subject, boolean auxiliary) {
        Foreign foreign = new Foreign(
                settings.trees("first-stage.unrelated"),
                settings.integer("first-stage.unrelated.splice-count"),
                settings.floatNumber("first-stage.unrelated.splice-weight"),
                settings.number("first-stage.unrelated.offset"),
                settings.number("first-stage.unrelated.factor"),
                settings.number("first-stage.unrelated.run-bonus"));
        return new NewsSettings(
                settings.trees("first-stage.boilerplate"),
                settings.integer("first-stage.boilerplate.splice-count"),
                settings.floatNumber("first-stage.boilerplate.splice-weight"),
                settings.floatNumber("first-stage.boilerplate.repeat-weight"),
                settings.floatNumber("first-stage.boilerplate.teaser-weight"),
                Optional.of(foreign),
                subject,
                /* selfWeight= */ 0,
                settings.integer("word-vectors.lexicon-size"),
                settings.integer("word-vectors.vector-size"),
                settings.integer("word-vectors.contrastive.epochs"),
                settings.integer("text-scores.vocabulary-size"),
                /* memory= */ false,
                Set.copyOf(settings.list("first-stage.omitted-features")),
                auxiliary);
    }

    /** {@return these settings without the score for off-topic articles} */
    public NewsSettings anySubject() {
        return with(trees, splices, foreign, Optional.empty(), selfWeight, memory, leftOut);
    }

    /** {@return these settings with a higher threshold for unrelated text, for small training sets} */
    public NewsSettings cautious() {
        Optional<Foreign> surer =
                foreign.map(how -> new Foreign(how.trees(), how.splices(), how.weight(), 0, how.factor(), 0.5));
        return with(trees, splices, surer, subject, selfWeight, memory, leftOut);
    }

    /** Returns settings that self-train on confidently predicted unlabelled paragraphs, with the given weight. */
    public NewsSettings selfTrained(float weight) {
        return with(trees, splices, foreign, subject, weight, memory, leftOut);
    }

    /** {@return these settings with a memory of the lines that recur in the unlabelled articles} */
    public NewsSettings remembering() {
        return with(trees, splices, foreign, subject, selfWeight, true, leftOut);
    }

    /** {@return these settings with the boilerplate score only} */
    public NewsSettings siteSpam() {
        return with(trees, splices, Optional.empty(), Optional.empty(), 0, memory, leftOut);
    }

    /** Returns a copy with the settings that recipe variants change. */
    public NewsSettings with(
            TreeSpec newTrees,
            int newSplices,
            Optional<Foreign> newForeign,
            Optional<Subject> newSubject,
            float newSelfWeight,
            boolean newMemory,
            Set<String> newLeftOut) {
        return new NewsSettings(
                newTrees,
                newSplices,
                spliceWeight,
                repeatWeight,
                teaserWeight,
                newForeign,
                newSubject,
                newSelfWeight,
                words,
                dimensions,
                epochs,
                textFeatures,
                newMemory,
                newLeftOut,
                auxiliaryScores);
    }

    /** {@return the model's features} */
    public FeatureRecipe recipe() {
        List<FeatureFamily> families = new ArrayList<>();
        families.add(WORDS);
        for (FeatureFamily family : List.of(
                new Shape(),
                new Position(false),
                new Runs(),
                new Repetition(),
                new Cohesion(),
                new Cues(),
                new Meaning(),
                new Passages(),
                textScores(),
                new SiteMemory())) {
            String name = family.line().split(" ", 2)[0];
            if (!leftOut.contains(name) && (memory || !(family instanceof SiteMemory))) {
                families.add(family);
            }
        }
        return new FeatureRecipe(EnumSet.of(Tailoring.ACCENT_APOSTROPHE), families, WORD_WEIGHTS);
    }

    private TextScores textScores() {
        List<String> names = new ArrayList<>(List.of(SPAM_SCORE, HEADLINE_SCORE));
        subject.ifPresent(how -> names.add(SUBJECT_SCORE));
        if (auxiliaryScores) {
            names.addAll(AuxiliaryScores.NAMES);
        }
        return subject.isPresent()
                ? new TextScores(names, List.of(SUBJECT_SCORE), List.of(SPAM_SCORE, SUBJECT_SCORE))
                : new TextScores(names, List.of(), List.of(SPAM_SCORE));
    }

    List<String> columns() {
        List<String> names = new ArrayList<>();
        for (FeatureFamily family : recipe().families()) {
            if (family instanceof FeatureFamily.Columns columns) {
                columns.columns().forEach(column -> names.add(column.name()));
            }
        }
        return names;
    }

    FeatureRecipe textRecipe() {
        return new FeatureRecipe(EnumSet.of(Tailoring.ACCENT_APOSTROPHE), List.of(WORDS), WORD_WEIGHTS);
    }
}
