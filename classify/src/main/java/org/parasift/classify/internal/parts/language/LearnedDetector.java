package org.parasift.classify.internal.parts.language;

import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * Identifies languages with one linear classifier per language, each trained against all other text. A score is positive
 * for a sample in the classifier's language, and about -1 for any other, so text in an unknown language has no high score.
 * See docs/reference/language-identifier.md.
 *
 * <p>The classifiers are linear models of character n-grams, and a further one recognizes English by its words. They read
 * up to 12 {@link Samples} of about 128 characters, which are spread evenly over the text.
 *
 * @param codes the languages, in the order of the scores
 * @param languages scores a sample by its character n-grams
 * @param englishWords has one score, for English. It reads only words, which is several times faster.
 * @param minScore the mean score that a language needs
 * @param minLead the amount by which it must exceed that of every other language
 */
public record LearnedDetector(
        List<String> codes, SampleScorer languages, SampleScorer englishWords, double minScore, double minLead)
        implements LanguageDetector {
    /** The largest fraction of other languages in a text that counts as English. */
    private static final double MAX_OTHER_IN_ENGLISH = 1 / 3.0;

    /** A text with fewer letters is not identified. */
    private static final int MIN_LETTERS = 12;

    /** A lead that further samples are unlikely to overturn. */
    private static final double DECISIVE_LEAD = 1;

    /** Lowers the minimum score for a group. Its members were trained against each other, so text that fits several scores low. */
    private static final double GROUP_ALLOWANCE = 0.4;

    public LearnedDetector {
        codes = List.copyOf(codes);
        if (codes.size() < 2 || !codes.contains(ENGLISH)) {
            throw new IllegalArgumentException("languages " + codes + " (expected English and at least one other)");
        }
        if (languages.outputs() != codes.size() || englishWords.outputs() != 1) {
            throw new IllegalArgumentException(languages.outputs() + " and " + englishWords.outputs()
                    + " language scores (expected " + codes.size() + " and 1)");
        }
        if (!Double.isFinite(minScore) || !Double.isFinite(minLead)) {
            throw new IllegalArgumentException(
                    "language thresholds " + minScore + " and " + minLead + " (expected finite numbers)");
        }
    }

    @Override
    public String identify(String text) {
        return identify(text, List.of());
    }

    @Override
    public String identify(String text, List<LanguageGroup> groups) {
        return identifier(groups).apply(text);
    }

    @Override
    public UnaryOperator<String> identifier(List<LanguageGroup> groups) {
        LearnedCheck check = englishCheck();
        return text -> identifyWith(check, text.toCharArray(), groups);
    }

    /** Leaves out English samples unless they prevail, so that a quotation or notice does not hide the language. */
    private String identifyWith(LearnedCheck check, char[] chars, List<LanguageGroup> groups) {
        check.mix.clear();
        Samples samples = check.samples;
        samples.select(chars, 0, chars.length);
        double[] sums = new double[codes.size()];
        int weight = 0;
        for (int round = 0; round < Samples.ROUNDS; round++) {
            for (int i = round; i < samples.count(); i += Samples.ROUNDS) {
                weight += check.addScores(chars, samples.start(i), samples.end(i), sums);
            }
            if (check.isUnanimous() && (weight == 0 || lead(sums) >= DECISIVE_LEAD * weight)) {
                break;
            }
        }
        if (check.mix.isEnglish() && !check.mix.isOther()) {
            boolean clear = check.mix.english >= MIN_LETTERS && check.mix.otherFraction() <= MAX_OTHER_IN_ENGLISH;
            return clear ? ENGLISH : UNKNOWN;
        }
        return weight < MIN_LETTERS ? UNKNOWN : clearWinner(sums, weight, groups);
    }

    private String clearWinner(double[] sums, int weight, List<LanguageGroup> groups) {
        int best = SampleScorer.highest(sums, -1);
        if (sums[best] >= minScore * weight && lead(sums) >= minLead * weight) {
            return codes.get(best);
        }
        if (sums[best] < (minScore - GROUP_ALLOWANCE) * weight) {
            return UNKNOWN;
        }
        return groups.stream()
                .filter(group -> sums[best] - highestOutside(group, sums) >= minLead * weight)
                .map(LanguageGroup::code)
                .findFirst()
                .orElse(UNKNOWN);
    }

    private double highestOutside(LanguageGroup group, double[] scores) {
        return IntStream.range(0, scores.length)
                .filter(i -> !group.members().contains(codes.get(i)))
                .mapToDouble(i -> scores[i])
                .max()
                .orElse(Double.NEGATIVE_INFINITY);
    }

    private static double lead(double[] scores) {
        int best = SampleScorer.highest(scores, -1);
        return scores[best] - scores[SampleScorer.highest(scores, best)];
    }

    @Override
    public LearnedCheck englishCheck() {
        return new LearnedCheck(codes, languages, englishWords);
    }

    /** Writes the contents of the section {@code LGID}. */
    public void write(ModelWriter to) throws IOException {
        to.writeTexts(codes);
        languages.write(to);
        englishWords.write(to);
        to.writeDouble(minScore);
        to.writeDouble(minLead);
    }

    /** Reads the contents of the section {@code LGID}; throws {@link IllegalArgumentException} if its parts do not match. */
    public static LearnedDetector read(ModelReader from) {
        return new LearnedDetector(
                from.readTexts("languages"),
                SampleScorer.read(from),
                SampleScorer.read(from),
                from.readDouble("minimum score"),
                from.readDouble("minimum lead"));
    }
}
