package org.parasift.classify.internal.parts.language;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.token.Tokenizer;

/**
 * Classifies the samples of a text as English, another language or unclear, with the weights of a {@code LearnedDetector}.
 * Most English samples need only its word model, and samples in other scripts need no model. Owned by one thread.
 */
public final class LearnedCheck implements EnglishCheck {
    /** The score of either model from which a sample is English. */
    private static final double ENGLISH = -0.2;

    /** An English score below this rules English out. */
    private static final double NOT_ENGLISH = -0.6;

    /** A text without known words scores about -1 in the word model. A lower score shows words of other languages. */
    private static final double FOREIGN_WORDS = -1.1;

    /** The English score that a few words need to be certain. They are often names, or words of several languages. */
    private static final double CERTAINLY_ENGLISH = 0.3;

    /** A sample with fewer Latin letters may be a name or a loanword. */
    private static final int MIN_OTHER_LETTERS = 40;

    /** Prose with this many letters is in another language if it is not English, even if no classifier accepts it. */
    private static final int LONG_PROSE_LETTERS = 80;

    /** The score that another language needs in shorter prose. In other text, it needs 0. */
    private static final double OTHER_IN_PROSE = -0.3;

    final Samples samples = new Samples();
    final LanguageMix mix = new LanguageMix();

    private final SampleScorer languages;
    private final SampleScorer englishWords;
    private final EntryScorer englishEntries;
    private final int english;
    private final Letters letters = new Letters();
    private final AnalyzedPage page = new AnalyzedPage();
    private final FeatureBuffer features = new FeatureBuffer();
    private final double[] wordScore = new double[1];
    private final double[] scores;

    /** Whether {@link #scores} belong to the last sample that was added. */
    private boolean scored;

    /** The page whose text is being measured, or null if it is not from one. */
    private @Nullable AnalyzedPage source;

    LearnedCheck(List<String> codes, SampleScorer languages, SampleScorer englishWords) {
        this.languages = languages;
        this.englishWords = englishWords;
        this.englishEntries = new EntryScorer(englishWords);
        this.english = codes.indexOf(LanguageDetector.ENGLISH);
        this.scores = new double[codes.size()];
    }

    @Override
    public LanguageMix measure(char[] text, int from, int to) {
        mix.clear();
        samples.select(text, from, to);
        for (int round = 0; round < Samples.ROUNDS && !isUnanimous(); round++) {
            for (int i = round; i < samples.count(); i += Samples.ROUNDS) {
                add(text, samples.start(i), samples.end(i));
            }
        }
        return mix;
    }

    @Override
    public LanguageMix measure(AnalyzedPage article, int length) {
        source = article;
        try {
            return measure(article.chars(), 0, length);
        } finally {
            source = null;
        }
    }

    @Override
    public boolean isProbablyOther(char[] text, int from, int to) {
        measure(text, from, to);
        return mix.other + mix.unclear > mix.english;
    }

    /** Returns whether a paragraph is English throughout. It rejects most others quickly, by their script or words. */
    public boolean isCertainlyEnglish(char[] text, int from, int to) {
        samples.select(text, from, to);
        for (int i = 0; i < samples.count(); i++) {
            letters.count(text, samples.start(i), samples.end(i));
            if (letters.nonLatin > 0 || scoreWords(text, samples.start(i), samples.end(i)) < NOT_ENGLISH) {
                return false;
            }
            scoreLanguages(text, samples.start(i), samples.end(i));
            if (!leadsWithEnglish(letters.latin < MIN_OTHER_LETTERS ? CERTAINLY_ENGLISH : ENGLISH)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the samples so far are all English or all in other languages. A short text is read whole. */
    boolean isUnanimous() {
        return samples.count() == Samples.MAX_COUNT
                && Math.min(mix.english, mix.other) == 0
                && mix.english + mix.other > mix.unclear;
    }

    /** Adds a sample to the mix. Unless it is English, adds its scores times its letters, and returns the letters. */
    int addScores(char[] text, int from, int to, double[] sums) {
        if (add(text, from, to)) {
            return 0;
        }
        if (!scored) {
            scoreLanguages(text, from, to);
        }
        for (int language = 0; language < sums.length; language++) {
            sums[language] += letters.total() * scores[language];
        }
        return letters.total();
    }

    /** Adds a sample to the mix, and returns whether it is English. */
    private boolean add(char[] text, int from, int to) {
        scored = false;
        letters.count(text, from, to);
        mix.other += letters.nonLatin;
        if (letters.latin == 0 || letters.areMostlyNonLatin()) {
            mix.unclear += letters.latin;
            return false;
        }
        double byWords = scoreWords(text, from, to);
        if (byWords < FOREIGN_WORDS && isLongProse()) {
            mix.other += letters.latin;
            return false;
        }
        if (byWords >= ENGLISH || isEnglishByCharacters(text, from, to)) {
            mix.english += letters.latin;
            return true;
        }
        if (isScoredAsOther()) {
            mix.other += letters.latin;
        } else {
            mix.unclear += letters.latin;
        }
        return false;
    }

    private boolean isEnglishByCharacters(char[] text, int from, int to) {
        scoreLanguages(text, from, to);
        return leadsWithEnglish(ENGLISH);
    }

    private double scoreWords(char[] text, int from, int to) {
        if (source != null && englishEntries.canScore(source, from, to)) {
            return englishEntries.score(source.entries(), from, to);
        }
        page.open(text, from, to, Tokenizer.standard());
        englishWords.score(page, features, wordScore);
        return wordScore[0];
    }

    private void scoreLanguages(char[] text, int from, int to) {
        page.open(text, from, to, Tokenizer.standard());
        languages.score(page, features, scores);
        scored = true;
    }

    private boolean leadsWithEnglish(double minScore) {
        return scores[english] >= minScore && scores[english] > bestOtherScore();
    }

    private boolean isScoredAsOther() {
        if (letters.latin < MIN_OTHER_LETTERS || scores[english] > NOT_ENGLISH) {
            return false;
        }
        if (!letters.formLatinProse()) {
            return bestOtherScore() > 0;
        }
        return isLongProse() || bestOtherScore() > OTHER_IN_PROSE;
    }

    private boolean isLongProse() {
        return letters.latin >= LONG_PROSE_LETTERS && letters.formLatinProse();
    }

    private double bestOtherScore() {
        return scores[SampleScorer.highest(scores, english)];
    }
}
