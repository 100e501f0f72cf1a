package org.parasift.builder.unrelated;

import java.util.List;
import java.util.SplittableRandom;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.text.Article;

/**
 * An article or a single paragraph for training.
 *
 * @param group equal for texts from one document, which must share a cross-validation fold
 */
record Text(String language, Subject subject, Source source, String group, List<Line> lines) {
    static final int FOLDS = 4;

    /** What the story lines are about. */
    enum Subject {
        GEOPOLITICS,
        /** Mostly domestic politics, which is no more soft news than geopolitics is. */
        POLITICS,
        ANY
    }

    /** Where the text and the kinds of its lines come from. */
    enum Source {
        /** A language model wrote it. */
        WRITTEN,
        /** It is real, and has labels. */
        LABELLED,
        /** It is real, and its lines are assumed to be story. */
        UNLABELLED
    }

    enum Kind {
        STORY,
        DIGRESSION,
        SOFT_NEWS,
        ADVERTISEMENT,
        NOTICE,
        /** A byline, a credit, navigation, or a headline with a pointer such as "Read more". */
        BOILERPLATE,
        /** A teaser, a repeat or the prose of another story, which on its own reads like story text. */
        MISPLACED;

        boolean isSpam() {
            return this != STORY && this != DIGRESSION;
        }

        boolean isPitch() {
            return this == ADVERTISEMENT || this == NOTICE;
        }
    }

    record Line(Kind kind, String text) {}

    int fold() {
        return new SplittableRandom(group.hashCode()).nextInt(FOLDS);
    }

    boolean isWritten() {
        return source == Source.WRITTEN;
    }

    boolean isEnglish() {
        return language.equals(LanguageDetector.ENGLISH);
    }

    Text with(List<Line> others) {
        return new Text(language, subject, source, group, others);
    }

    Article article() {
        return Article.of("", lines.stream().map(Line::text).toList());
    }
}
