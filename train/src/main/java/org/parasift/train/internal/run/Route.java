package org.parasift.train.internal.run;

import java.util.List;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.fit.ExtractedRows;
import org.parasift.train.fit.TrainerSpec;

/**
 * Decides how data is trained on. The first row that applies wins:
 *
 * <pre>
 * several labels per text                        MULTI_LABEL
 * a model that stays in Tribuo's format          TRIBUO
 * an option that rules out fine-tuning           FROM_SCRATCH
 * the labels on-topic and spam                   FINE_TUNING
 * any other labels                               FROM_SCRATCH
 * </pre>
 *
 * @param reason a phrase that names the method and says why it applies
 */
public record Route(Method method, String reason) {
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
        return new Route(Method.MULTI_LABEL, "one linear model per label, because a text may have several labels");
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
        if (staysInTribuoFormat(options)) {
            return new Route(Method.TRIBUO, "Tribuo alone, because the model is saved in Tribuo's format");
        }
        if (options.scratchOption.isPresent()) {
            return new Route(Method.FROM_SCRATCH, "from scratch, because of " + options.scratchOption.get());
        }
        if (corpus.labels().equals(List.of("on-topic", "spam"))) {
            return new Route(Method.FINE_TUNING, "fine-tuning, because the labels are on-topic and spam");
        }
        if (options.fineTuningOption.isPresent()) {
            throw corpus.invalid(
                    (corpus.plain() ? "single texts" : "articles") + " labelled " + String.join(", ", corpus.labels()),
                    "the labels on-topic and spam, which " + options.fineTuningOption.get() + " requires");
        }
        return new Route(Method.FROM_SCRATCH, "from scratch, because the labels are not on-topic and spam");
    }

    /** Returns whether a Tribuo trainer's model cannot be exported, or is wanted in Tribuo's format. */
    public static boolean staysInTribuoFormat(TrainingOptions options) {
        return options.trainers.stream()
                .anyMatch(trainer -> trainer instanceof TrainerSpec.Configured
                        && (options.tribuoFormat || !ExtractedRows.canExport(trainer)));
    }
}
