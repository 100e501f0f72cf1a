package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.parts.words.StrongestTerms;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;

/**
 * Sums the explanations of training texts into the effect of each term on each label. Owned by one thread.
 *
 * <p>The effect is the term's mean contribution to the label's score in the texts of that label, times {@code 1 - other / own}.
 * These are the fractions of the other texts, and of the label's own, that have the term. If a term contributes the same
 * wherever it occurs, the effect is thus how much more it adds to the label's texts than to the others.
 */
final class TermEffects {
    /**
     * The explanation of a text.
     *
     * @param contributions for each of the text's labels, what each term adds to that label's score
     */
    record Explained(List<String> terms, Map<Integer, double[]> contributions) {}

    private static final class Sum {
        double contribution;
        int texts;
    }

    private final List<Map<String, Sum>> sums = new ArrayList<>();
    private final int[] textsOfLabel;
    private final Map<String, Integer> textsOfTerm = new HashMap<>();
    private int texts;

    TermEffects(int labels) {
        textsOfLabel = new int[labels];
        for (int label = 0; label < labels; label++) {
            sums.add(new HashMap<>());
        }
    }

    void add(Explained text) {
        texts++;
        text.terms.forEach(term -> textsOfTerm.merge(term, 1, Integer::sum));
        text.contributions.forEach((label, contributions) -> {
            textsOfLabel[label]++;
            for (int term = 0; term < contributions.length; term++) {
                Sum sum = sums.get(label).computeIfAbsent(text.terms.get(term), _ -> new Sum());
                sum.contribution += contributions[term];
                sum.texts++;
            }
        });
    }

    /** Ranks the terms that a model may store. */
    StrongestTerms strongest(Predicate<String> mayStore) {
        return new StrongestTerms(IntStream.range(0, sums.size())
                .mapToObj(label -> StrongestTerms.select(sums.get(label).entrySet().stream()
                        .filter(term -> term.getValue().contribution > 0 && mayStore.test(term.getKey()))
                        .map(term -> new Term(term.getKey(), (float) effect(term.getKey(), term.getValue(), label)))))
                .toList());
    }

    private double effect(String term, Sum sum, int label) {
        double own = (double) sum.texts / textsOfLabel[label];
        double other =
                (double) (textsOfTerm.getOrDefault(term, 0) - sum.texts) / Math.max(1, texts - textsOfLabel[label]);
        return sum.contribution / textsOfLabel[label] * (1 - other / own);
    }
}
