package org.parasift.train.internal.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.ExtractedRows;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * Decides how data is trained on. The first row that applies wins:
 *
 * <pre>
 * several labels per text                                    MULTI_LABEL
 * a model that stays in Tribuo's format                      TRIBUO
 * an option that rules out fine-tuning                       FROM_SCRATCH
 * two labels, of which one is to be dropped                  FINE_TUNING
 * spam and either on-topic or geopolitics                    FINE_TUNING
 * the two labels of a starting model that the user names     FINE_TUNING
 * any other labels                                           FROM_SCRATCH
 * </pre>
 *
 * @param reason a phrase that names the method and says why it applies
 * @param labels the labels of story and spam, if the data has such a pair
 */
public record Route(Method method, String reason, Optional<CleaningLabels> labels) {
    public enum Method {
        MULTI_LABEL,
        TRIBUO,
        FROM_SCRATCH,
        FINE_TUNING
    }

    /** Returns the route of multi-label data. */
    public static Route ofMultiLabel(TrainingOptions options) {
        if (options.fineTuningOption.isPresent() || !options.dropLabels.isEmpty()) {
            throw new IllegalStateException("a multi-label model has no starting model and no labels to drop");
        }
        return new Route(
                Method.MULTI_LABEL,
                "one linear model per label, because a text may have several labels",
                Optional.empty());
    }

    /**
     * Selects the route for data with one label per row.
     *
     * @throws InputException if an option asks for fine-tuning, but the labels do not allow it
     */
    public static Route of(Corpus corpus, TrainingOptions options) {
        if (options.fineTuningOption.isPresent() && options.scratchOption.isPresent()) {
            throw new IllegalStateException(options.fineTuningOption.get()
                    + " applies to fine-tuning and cannot be combined with " + options.scratchOption.get());
        }
        Optional<CleaningLabels> pair =
                CleaningLabels.of(corpus.labels(), options.dropLabels).or(() -> ofStartingModel(corpus, options));
        if (staysInTribuoFormat(options)) {
            return new Route(Method.TRIBUO, "Tribuo alone, because the model is saved in Tribuo's format", pair);
        }
        if (options.scratchOption.isPresent()) {
            return new Route(
                    Method.FROM_SCRATCH, "from scratch, because of the option " + options.scratchOption.get(), pair);
        }
        if (pair.isPresent()) {
            return new Route(Method.FINE_TUNING, reasonForFineTuning(pair.get()), pair);
        }
        if (options.fineTuningOption.isPresent()) {
            throw corpus.invalid(
                    (corpus.plain() ? "single texts" : "articles") + " labelled " + String.join(", ", corpus.labels()),
                    "the labels on-topic and spam, which " + options.fineTuningOption.get()
                            + " requires, or two others and --drop-label");
        }
        String cause = corpus.labels().size() > 2
                ? "there are more than two labels"
                : "nothing says which label is story and which is spam (see --drop-label)";
        return new Route(Method.FROM_SCRATCH, "from scratch, because " + cause, pair);
    }

    private static Optional<CleaningLabels> ofStartingModel(Corpus corpus, TrainingOptions options) {
        return options.fineTuningOption
                .map(any -> options.base.get().model())
                .filter(model -> model.labels().equals(corpus.labels()))
                .flatMap(model -> CleaningLabels.of(model.labels(), model.dropLabels()));
    }

    private static String reasonForFineTuning(CleaningLabels labels) {
        return labels.equals(CleaningLabels.STANDARD)
                ? "fine-tuning, because the labels are on-topic and spam"
                : "fine-tuning, because " + labels.story() + " marks the story and " + labels.spam()
                        + " what is removed";
    }

    /** Says how to get a model that is safe for articles, if this route gives one that removes paragraphs. */
    public Optional<String> adviceOnCleaning(Corpus corpus, TrainingOptions options) {
        List<String> dropped = options.dropLabels.isEmpty() ? List.of("spam") : options.dropLabels;
        if (method != Method.FROM_SCRATCH || !corpus.labels().containsAll(dropped)) {
            return Optional.empty();
        }
        List<String> steps = new ArrayList<>();
        if (corpus.labels().size() > 2) {
            steps.add("merge the labels into two");
        }
        if (labels.isEmpty()) {
            steps.add("train with --drop-label " + dropped.get(0));
        }
        options.scratchOption.ifPresent(option -> steps.add("omit " + option));
        return Optional.of("a model from scratch can remove much of a story. For one that cleans articles safely, "
                + String.join(" and ", steps) + ".");
    }

    /** Returns whether a Tribuo trainer's model cannot be exported, or is wanted in Tribuo's format. */
    public static boolean staysInTribuoFormat(TrainingOptions options) {
        return options.trainers.stream()
                .anyMatch(trainer -> trainer instanceof TrainerSpec.Configured
                        && (options.tribuoFormat || !ExtractedRows.canExport(trainer)));
    }
}
