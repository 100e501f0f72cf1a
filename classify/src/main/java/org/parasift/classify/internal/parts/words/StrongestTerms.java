package org.parasift.classify.internal.parts.words;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.recipe.TextTerms;

/**
 * The words and other terms of explanations that speak most for each label.
 *
 * @param byLabel for each label, its terms by descending effect
 */
public record StrongestTerms(List<List<Term>> byLabel) {
    /** The first format version that has this section. */
    public static final int VERSION = 12;

    /** The most terms that are kept for a label. */
    private static final int MAX_TERMS = 50;

    private static final String TAG = "STRG";

    // An effect is negligible below this amount, or below this fraction of the label's greatest one.
    private static final double MIN_EFFECT = 0.001;
    private static final double MIN_FRACTION = 0.01;

    /**
     * A term and its effect.
     *
     * @param name its name in explanations, such as {@code word:fire}
     */
    public record Term(String name, float effect) {
        public Term {
            if (!Float.isFinite(effect)) {
                throw new IllegalArgumentException("the effect " + effect + " (expected a finite number)");
            }
        }

        /** Returns the words, unless this is another kind of term, or says where in a text they are. */
        public Optional<String> words() {
            boolean isWords = name.startsWith(TextTerms.WORD) && !name.contains(":^ ") && !name.endsWith(" $");
            return isWords ? Optional.of(name.substring(TextTerms.WORD.length())) : Optional.empty();
        }
    }

    public StrongestTerms {
        byLabel = byLabel.stream().map(List::copyOf).toList();
    }

    /** Selects a label's strongest terms, without the negligible ones. */
    public static List<Term> select(Stream<Term> candidates) {
        List<Term> strongest = candidates
                .filter(term -> term.effect >= MIN_EFFECT)
                .sorted(Comparator.comparingDouble((Term term) -> -term.effect).thenComparing(Term::name))
                .limit(MAX_TERMS)
                .toList();
        return strongest.stream()
                .filter(term -> term.effect >= MIN_FRACTION * strongest.getFirst().effect)
                .toList();
    }

    /** Returns those of some terms that are words. */
    public static List<WordEffect> words(List<Term> terms) {
        return terms.stream()
                .flatMap(term -> term.words().map(words -> new WordEffect(words, decimal(term.effect))).stream())
                .toList();
    }

    /** Widens a number without adding digits. */
    private static double decimal(float value) {
        return Double.parseDouble(Float.toString(value));
    }

    /** Writes the section. */
    public void write(ModelWriter file) throws IOException {
        file.section(TAG, to -> to.writeEach(byLabel.size(), label -> write(byLabel.get(label), to)));
    }

    private static void write(List<Term> terms, ModelWriter to) throws IOException {
        to.writeAll(terms, term -> {
            to.writeText(term.name);
            to.writeFloat(term.effect);
        });
    }

    /** Reads the section of a model with this many labels, if it has one. */
    public static Optional<StrongestTerms> read(ModelContainer file, int labels) {
        return file.optional(
                TAG,
                from -> new StrongestTerms(
                        Stream.generate(() -> readTerms(from)).limit(labels).toList()));
    }

    private static List<Term> readTerms(ModelReader from) {
        List<Term> terms = new ArrayList<>();
        for (int left = from.readCount(Integer.BYTES + Float.BYTES, "strongest terms"); left > 0; left--) {
            terms.add(new Term(from.readText("term"), from.readFloats(1, "effect")[0]));
        }
        return terms;
    }
}
