package org.parasift.classify.internal.language;

import java.io.IOException;
import java.util.List;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * Identifies languages with one linear classifier per language, each trained against all other text. A score is positive
 * for a sample in the classifier's language, and about -1 for any other, so text in an unknown language has no high score.
 * See docs/reference/language-identifier.md.
 *
 * @param codes the languages, in the order of the scores
 * @param languages scores a sample by its character n-grams
 * @param englishWords has one score, for English. It reads only words, which is several times faster.
 * @param minScore the mean score that a language needs
 * @param minLead the amount by which it must exceed that of every other language
 */
@SuppressWarnings("exports") // exported only for Parasift's other jars
public record LearnedDetector(
        List<String> codes, SampleScorer languages, SampleScorer englishWords, double minScore, double minLead)
        implements LanguageDetector {
    /** The largest fraction of other languages in a text that counts as English. */
    private static final double MAX_OTHER_IN_ENGLISH = 1 / 3.0;

    /** A text with fewer letters is not identified. */
    private static final int MIN_LETTERS = 12;

    /** A lead that further samples are unlikely to overturn. */
    private static final double DECISIVE_LEAD = 1;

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

    /** Leaves out English samples unless they prevail, so that a quotation or notice does not hide the language. */
    @Override
    public String identify(String text) {
        char[] chars = text.toCharArray();
        LearnedCheck check = englishCheck();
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
        return weight < MIN_LETTERS ? UNKNOWN : clearWinner(sums, weight);
    }

    private String clearWinner(double[] sums, int weight) {
        int best = SampleScorer.highest(sums, -1);
        return sums[best] >= minScore * weight && lead(sums) >= minLead * weight ? codes.get(best) : UNKNOWN;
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
