package org.parasift.classify.internal.parts.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Stream;
import org.parasift.classify.internal.parts.words.StrongestTerms.Term;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.features.internal.sparse.NGrams;
import org.parasift.token.Tokenizer;

/**
 * Ranks the terms of a model that stores no {@link StrongestTerms}, as none did before format version 12. Without the training
 * texts, it has only the weights to go by.
 *
 * @param names the names that the model stores for its highest-weighted features
 */
public record WeightRanking(Extractor extractor, KeyWeights weights, Map<Long, String> names) {
    /** Bounds the time, and the length of the text in which the words are compared. */
    private static final int MAX_WORDS = 5_000;

    /** Returns the strongest terms of a label. */
    public List<Term> of(int label) {
        LongToDoubleFunction own = weights.of(label);
        List<String> known = knownWords();
        if (!known.isEmpty()) {
            return StrongestTerms.select(inOneText(known, own).stream());
        }
        return StrongestTerms.select(names.entrySet().stream()
                .filter(named -> !named.getValue().startsWith(VectorColumns.PREFIX))
                .map(named -> new Term(named.getValue(), (float) own.applyAsDouble(named.getKey()))));
    }

    /** Returns the words of the model's vectors that also occurred in its training texts. */
    private List<String> knownWords() {
        Stream<String> vocabulary =
                extractor.family(VectorColumns.class).stream().flatMap(family -> family.table().words().stream());
        return vocabulary
                .filter(word -> weights.has(NGrams.wordKey(Tokenizer.hash(word))))
                .limit(MAX_WORDS)
                .toList();
    }

    /** Explains a text of all words, so that each one's own weight and its vector both count. */
    private List<Term> inOneText(List<String> words, LongToDoubleFunction own) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(String.join(" ", words), extractor.tokenizer());
        TextTerms terms = new TextTerms(extractor, page, 0, weights::has);
        double[] contributions = terms.contributions(own);
        // The features of a text have a fixed length, so this gives the scale of a text with one word.
        double scale = Math.sqrt(words.size());
        List<Term> single = new ArrayList<>();
        for (int term = 0; term < contributions.length; term++) {
            String name = terms.names().get(term);
            if (name.startsWith(TextTerms.WORD) && !name.contains(" ")) {
                single.add(new Term(name, (float) (scale * contributions[term])));
            }
        }
        return single;
    }
}
