package org.parasift.train.internal.route;

import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.Model;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.tuning.TopicCounts;

/** Corrects the topic filter by labels on whole articles. The paragraph model stays as it is, so there is nothing to select. */
record TopicRoute(Corpus corpus, TrainingOptions options) implements Route<Outcome> {
    /** The steps that progress counts. The caller has done the first, which is reading the data. */
    private static final int STEPS = 3;

    @Override
    public Outcome.CorrectedFilter train(Progress progress) {
        StartingModel base = options.start().get();
        if (!FineTuner.supports(base.model()) || !base.model().judgesSubject()) {
            throw CorpusChecks.withoutFilter(corpus, base.name());
        }
        if (!options.labels().thresholds().isEmpty()) {
            throw CorpusChecks.invalid(
                    corpus,
                    Problem.of("a threshold for a label on whole articles", "a threshold of the topic filter")
                            .see(Setting.TOPIC_THRESHOLD));
        }
        progress.step("correcting the topic filter", 1, STEPS);
        Model model = new FineTuner(base.model(), options.seed()).fitTopic(corpus);
        if (TopicCounts.of(model.manifest()).isEmpty()) {
            CorpusChecks.trainable(corpus); // the rows are only boilerplate, which teaches nothing without the story
        }
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        manifest.put("base", base.name());
        manifest.put("seed", Long.toString(options.seed()));
        if (corpus.standalone()) {
            // Evaluations leave these articles out. The prefix keeps them apart from the texts that a model was trained
            // on.
            manifest.put("corrections." + TrainedOn.TEXTS, TrainedOn.hashesOfTexts(corpus));
        }
        progress.step("writing", 2, STEPS);
        return new Outcome.CorrectedFilter(
                corpus, Split.byArticle(corpus, options.seed()), model.withManifest(manifest));
    }
}
