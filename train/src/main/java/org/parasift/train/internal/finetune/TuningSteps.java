package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.finetune.BaseInputs.Extracted;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.text.Sketches;
import org.parasift.train.internal.tuning.CleaningLabels;

/** The steps that fine-tuning on articles and on tables have in common, and what they need of the base model. Thread-safe. */
final class TuningSteps {
    static final String LEFT_OUT = "fineTuning.leftOut";

    /** The manifest entry that {@link Model#withDropThreshold} adds. */
    private static final String MOVED_THRESHOLD = "topicFilter.dropThreshold";

    private static final String THRESHOLD = "fineTuning.dropThreshold";
    private static final String HASH = "data.sha256.";
    private static final String VERSION = "version.parasift";

    /** The model with the standard labels. */
    final ModelImpl base;

    final CleaningLabels labels;
    final BaseInputs inputs;
    final TopicLabels topicLabels;
    final TopicFit topicFit;

    /** The articles that trained the base model. */
    final Sketches known;

    private final WordPenalty penalty;

    TuningSteps(Model start) {
        this.labels = CleaningLabels.of(start);
        this.base = ModelImpl.of(CleaningLabels.STANDARD.named(start));
        // Sharing the classifier lets consecutive requests for an article share its analysis.
        // Templates would hide the scores to correct.
        ArticleClassifier classifier = ArticleClassifier.of(base.withTemplates(SiteTemplates.NONE));
        this.inputs = new BaseInputs(classifier);
        this.topicLabels = new TopicLabels(classifier);
        this.topicFit = new TopicFit(base);
        this.known = Sketches.parse(base.manifest().getOrDefault(TrainedOn.SKETCHES, ""));
        this.penalty = new WordPenalty(base.engine().extractor());
    }

    static List<TrainingRow> trainingRows(
            List<List<Example>> articles, List<Extracted> extracted, Recurrence recurrence) {
        List<TrainingRow> rows = new ArrayList<>();
        for (int a = 0; a < articles.size(); a++) {
            for (Example row : articles.get(a)) {
                TrainingRow.Input input = extracted.get(a).inputs().get(row.paragraph());
                if (input != null) {
                    rows.add(new TrainingRow(row, input, a, TrainingRow.isSpam(row) && recurrence.recurs(row)));
                }
            }
        }
        return rows;
    }

    /** Returns the base model with its new topic filter and the first entries of its new manifest. */
    static Model start(TopicFit.Result topic, int paragraphs) {
        SortedMap<String, String> manifest = new TreeMap<>(topic.model().manifest());
        // Only these entries and the model's options carry over.
        manifest.keySet().retainAll(List.of("subject", THRESHOLD));
        manifest.putAll(topic.manifest());
        manifest.put("fineTuning.paragraphs", Integer.toString(paragraphs));
        return topic.model().withManifest(manifest);
    }

    /** Makes a network use the markup of web pages, and apply the labels to their blocks. */
    Model forPages(Model model, List<List<Example>> articles) {
        if (!hasNetwork(model)) {
            return model;
        }
        List<Example> rows = articles.stream().flatMap(List::stream).toList();
        OptionalDouble forText = hasSelectedThresholds()
                ? OptionalDouble.empty()
                : OptionalDouble.of(model.policy().drop());
        ModelImpl own = ModelImpl.of(model);
        return NetworkModel.of(own.metadata().options().usesMarkup() ? own : own.withBuiltInMarkup())
                .withParts(parts -> parts.plus(PageTuning.of(texts(rows, true), texts(rows, false), forText)));
    }

    static List<String> texts(List<Example> rows, boolean ofSpam) {
        return rows.stream()
                .filter(row -> TrainingRow.isSpam(row) == ofSpam)
                .map(Example::text)
                .toList();
    }

    /** Teaches a network the rows of a table; see {@link NetworkModel#withTaughtSpam}. Any other model stays as it is. */
    static Model withTaughtSpam(Model model, List<String> spam, List<String> story) {
        return NetworkModel.find(model)
                .<Model>map(network -> network.withTaughtSpam(spam, story))
                .orElse(model);
    }

    static boolean hasNetwork(Model model) {
        return NetworkModel.find(model).isPresent();
    }

    CorrectionFit correction(int newArticles) {
        return new CorrectionFit(newArticles, base.metadata().calibration(), penalty, row -> row);
    }

    /** Prepares the correction for synthetic articles. {@code original} gives the single text that a row stands for. */
    CorrectionFit correctionOfTexts(UnaryOperator<Example> original) {
        return new CorrectionFit(0, base.metadata().calibration(), penalty, original);
    }

    /** A model with a correction, and the fit that it was made from. */
    record Corrected(Model model, CorrectionFit fit, CorrectionFit.Result fitted) {}

    /** Adds the correction and its drop threshold to a model. */
    Corrected corrected(
            Model model, List<TrainingRow> rows, CorrectionFit fit, int newArticles, OptionalDouble dropThreshold) {
        CorrectionFit.Result fitted = fit.of(rows);
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        manifest.putAll(fitted.provenance());
        manifest.put("trainer", "fine-tuning (Tribuo LibLinear logistic regression)");
        double drop = base.policy().drop();
        if (hasSelectedThresholds()) {
            manifest.put(THRESHOLD, "that of the base model");
        } else {
            double lowest = CorrectionFit.lowestThreshold(base.policy(), newArticles);
            drop = dropThreshold.orElseGet(() -> StoryThreshold.select(rows, fit, base.policy(), lowest));
            manifest.put(THRESHOLD, Double.toString(drop));
        }
        Model tuned = FeatureWeights.of(model)
                .fineTuned(fitted.tuning())
                .orElseThrow()
                .withManifest(manifest);
        return new Corrected(drop == base.policy().drop() ? tuned : tuned.withDropThreshold(drop), fit, fitted);
    }

    /**
     * Approximates what a corrected model reads, without analyzing an article again: the paragraphs that the base model
     * keeps, except those that the correction removes.
     */
    UnrelatedFit.Reader fromBase(Corrected corrected) {
        ToDoubleFunction<TrainingRow.Input> scorer = corrected.fitted.scorer();
        double drop = corrected.model.policy().drop();
        return article -> {
            Extracted extracted = inputs.extract(article);
            Predicate<Integer> isRemoved = line -> {
                TrainingRow.Input input = extracted.inputs().get(line);
                return input != null && corrected.fit.probability(scorer.applyAsDouble(input)) >= drop;
            };
            return inputs.tunable(article).stream()
                    .filter(paragraph -> !paragraph.lines().stream().allMatch(isRemoved))
                    .toList();
        };
    }

    /** Teaches a model's pass for unrelated paragraphs, if any, and reports the labels that neither fit has used. */
    static Model withUnrelatedPass(
            Model model,
            List<List<Example>> articles,
            UnrelatedFit.Reader reader,
            List<Example> uncorrected,
            double storyFloor,
            Consumer<Example> leftOut) {
        Model tuned = model;
        List<Example> unused = uncorrected;
        Optional<NetworkModel> network = NetworkModel.find(model).filter(NetworkModel::removesUnrelated);
        if (network.isPresent()) {
            UnrelatedFit fit = new UnrelatedFit(network.get(), articles, reader, storyFloor);
            tuned = fit.fit();
            unused = uncorrected.stream().filter(fit::leavesOut).toList();
        }
        unused.forEach(leftOut);
        SortedMap<String, String> manifest = new TreeMap<>(tuned.manifest());
        manifest.put(LEFT_OUT, Integer.toString(unused.size()));
        return tuned.withManifest(manifest);
    }

    /** Returns whether the user tuned or set the base model's thresholds, which then stay as they are. */
    private boolean hasSelectedThresholds() {
        Map<String, String> manifest = base.manifest();
        boolean byFineTuning = Double.toString(base.policy().drop()).equals(manifest.get(THRESHOLD));
        return !byFineTuning
                && manifest.keySet().stream()
                        .anyMatch(key -> key.endsWith("policy.goal") || key.equals(MOVED_THRESHOLD));
    }

    /** Adds the self-checks, and the manifest of a model that is saved. */
    Model stored(Model model, Corpus corpus) {
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        corpus.sha256ByFile().forEach((file, hash) -> manifest.put(HASH + file, hash));
        // The prefixes keep the base model's files apart from new ones with the same names.
        base.manifest().forEach((key, value) -> {
            if (key.startsWith(HASH)) {
                manifest.put(HASH + "base/" + key.substring(HASH.length()), value);
            } else if (!key.equals(TrainedOn.SKETCHES) && !key.equals("recipe") && !key.startsWith("settings.")) {
                manifest.put("base." + key, value);
            }
        });
        Sketches added = Sketches.of(corpus.standalone() ? List.of() : corpus.articles());
        manifest.put(TrainedOn.SKETCHES, known.plus(added).toString());

        manifest.put("recipe", base.engine().recipe().toString());
        manifest.put(VERSION, Fitter.versions().getOrDefault(VERSION, "unknown"));
        return labels.named(SelfChecks.record(model.withManifest(manifest), Fitter.GOLDEN));
    }
}
