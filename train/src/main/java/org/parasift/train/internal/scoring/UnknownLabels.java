package org.parasift.train.internal.scoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.parasift.classify.Model;
import org.parasift.io.internal.job.JobContext;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.Notices;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.summary.RowPlace;
import org.parasift.train.internal.tuning.CleaningLabels;

/** Handles the rows of a test set whose label the model does not know. */
public final class UnknownLabels {
    private UnknownLabels() {}

    /** Returns the corpus with such rows reduced to context. Rejects them unless {@code lenient}, or if no others remain. */
    public static Corpus skip(Corpus corpus, Model model, boolean lenient, JobContext context) {
        List<String> labels = model.labels();
        Set<String> known = Set.copyOf(labels);
        boolean anyKnown = corpus.labels().stream().anyMatch(known::contains);
        if (!lenient || !anyKnown) {
            boolean isPair = CleaningLabels.applyTo(model) && corpus.labels().size() == 2;
            Phrase advice = Phrase.clauses(
                    "; ",
                    isPair ? CorpusChecks.NAME_SPAM : Phrase.none(),
                    anyKnown ? Phrase.of(Setting.LENIENT).plus(" skips such rows") : Phrase.none());
            CorpusChecks.requireLabels(corpus, labels, "the model", advice);
            return corpus;
        }
        Notices notices = new Notices();
        List<Example> rows = new ArrayList<>();
        for (Example row : corpus.examples()) {
            boolean unknown = row.isCounted() && !known.contains(row.label());
            if (unknown) {
                Phrase place = RowPlace.of(corpus, row).plus(" " + Quoting.quote(row.label()));
                notices.skip(
                        "a label that the model does not know", Phrase.of("the scores leave out these errors"), place);
                context.counts().add(-1); // the row was counted as read
            }
            rows.add(unknown ? row.withLabel("", row.kind(), Sure.NO) : row);
        }
        context.tell(notices, 0);
        return new Corpus(
                corpus.name(),
                corpus.file(),
                corpus.standalone(),
                corpus.articles(),
                rows,
                corpus.sha256ByFile(),
                corpus.replaced(),
                corpus.warnings());
    }
}
