package org.parasift.train.internal.scratch;

import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * Selects the trainer and recipe when the user names neither.
 *
 * <p>The default trainer is fast on large data, but on few rows its five unregularized epochs fit the rows that come first, and
 * word pairs that occur once dilute the words. Small data is therefore solved exactly, with pretrained vectors. Cross-validation
 * on a few dozen rows is too noisy to rank close candidates, so another one must be clearly better to replace that.
 */
public final class DefaultSettings {
    /** A linear SVM. */
    static final TrainerSpec MULTI_LABEL_TRAINER = TrainerSpec.parse("liblinear(loss=svm,cost=2,eps=0.2)");

    /** Pretrained vectors do not help on data with more rows or characters. */
    private static final int MAX_ROWS = 5_000;

    private static final long MAX_CHARS = 8_000_000;

    /** Up to this number of rows, the exact solution is still compared with the fast default, which gradually catches up. */
    private static final int MAX_COMPARED_ROWS = 20_000;

    private static final TrainerSpec EXACT = TrainerSpec.parse("liblinear(cost=30)");

    private DefaultSettings() {}

    /** Lists the candidates, the preferred one first. If the user asked for a table of {@code vectors}, every candidate uses it. */
    public static List<Candidate> candidates(Corpus corpus, Optional<VectorTable> vectors) {
        Candidate fast = Candidate.fast(corpus);
        // With on-topic and spam, layout matters more than meaning, and fine-tuning is the method for few labels.
        boolean isForCleaning = !corpus.standalone() && CleaningLabels.areStandard(corpus);
        if (vectors.isEmpty() && (isForCleaning || !isWithin(MAX_COMPARED_ROWS, corpus))) {
            return List.of(fast);
        }
        Recipe combined = fast.recipe().withVectors(vectors.orElseGet(VectorTable::builtIn), true);
        Candidate first = new Candidate(EXACT, combined, fast.name() + Recipe.WITH_VECTORS);
        return vectors.isPresent() ? List.of(first) : List.of(first, Candidate.of(EXACT, "words"), fast);
    }

    /** Lists the candidates for multi-label data: tf-idf of words and, on small data, words with vectors. */
    static List<Candidate> candidates(MultiLabelCorpus corpus) {
        Candidate words = Candidate.of(MULTI_LABEL_TRAINER, "words");
        return isWithin(MAX_ROWS, corpus.texts())
                ? List.of(Candidate.of(MULTI_LABEL_TRAINER, "words" + Recipe.WITH_VECTORS), words)
                : List.of(words);
    }

    private static boolean isWithin(int maxRows, Corpus corpus) {
        List<Example> rows = corpus.counted();
        return rows.size() <= maxRows
                && rows.stream().mapToLong(row -> row.text().length()).sum() <= MAX_CHARS;
    }
}
