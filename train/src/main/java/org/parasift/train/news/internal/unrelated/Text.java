package org.parasift.train.news.internal.unrelated;

import java.util.List;
import java.util.SplittableRandom;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.text.Article;

/**
 * An article or a single paragraph for training.
 *
 * @param isWritten whether a language model wrote it for this pass
 * @param group equal for texts from one document, which must share a cross-validation fold
 */
record Text(String language, Subject subject, boolean isWritten, String group, List<Line> lines) {
    static final int FOLDS = 4;

    /** What the story lines are about. */
    enum Subject {
        GEOPOLITICS,
        /** Mostly domestic politics, which is no more soft news than geopolitics is. */
        POLITICS,
        ANY
    }

    enum Kind {
        STORY,
        DIGRESSION,
        SOFT_NEWS,
        ADVERTISEMENT,
        NOTICE;

        boolean isSpam() {
            return this != STORY && this != DIGRESSION;
        }
    }

    record Line(Kind kind, String text) {}

    int fold() {
        return new SplittableRandom(group.hashCode()).nextInt(FOLDS);
    }

    boolean isEnglish() {
        return language.equals(LanguageDetector.ENGLISH);
    }

    Text with(List<Line> others) {
        return new Text(language, subject, isWritten, group, others);
    }

    Article article() {
        return Article.of("", lines.stream().map(Line::text).toList());
    }
}
