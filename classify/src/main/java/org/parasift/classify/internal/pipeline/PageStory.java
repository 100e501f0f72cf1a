package org.parasift.classify.internal.pipeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.markup.BlockScores;
import org.parasift.text.Article;

/**
 * The part of a web page that the text model and the topic model read.
 *
 * @param article the blocks that the markup model keeps, or the whole page
 * @param isWholePage whether some blocks have no informative markup, so that the markup model cannot select the story
 * @param isEnglish whether the text model can classify the text
 */
record PageStory(Article article, boolean isWholePage, boolean isEnglish) {
    /** The language check is unreliable on shorter texts, which must be declared as English or have an English word. */
    private static final int SHORT = 400;

    /** Longer texts are not checked for being an error page, which saves running the text model. */
    private static final int MAX_ERROR_LENGTH = 1000;

    private static final Pattern ENGLISH =
            Pattern.compile("(?i)(?U:\\b)(the|and|of|to|that|with|has|have|our|your)(?U:\\b)");

    /** Selects the story of a page. */
    static PageStory of(ScoredPage page, PageReading reading) {
        BlockScores blocks = page.scorer().blocks();
        boolean wholePage =
                IntStream.range(0, page.article().paragraphs().size()).anyMatch(blocks::isUnmarked);
        Article story = wholePage ? page.article() : keptBlocks(page.article(), blocks, reading.markupPolicy());
        return new PageStory(story, wholePage, isEnglish(story, page.declaredLanguage(), reading));
    }

    /** Returns the kept blocks, or the whole page if there are none. */
    private static Article keptBlocks(Article page, BlockScores blocks, DecisionPolicy policy) {
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < page.paragraphs().size(); i++) {
            if (policy.decide(Logistic.of(blocks.score(i, false))) != Decision.DROP) {
                kept.add(page.text(i));
            }
        }
        return kept.isEmpty() ? page : Article.of(page.id(), kept);
    }

    private static boolean isEnglish(Article story, String declaredLanguage, PageReading reading) {
        String text = reading.readable().apply(story.text());
        if (story.paragraphs().isEmpty() || (text.length() < SHORT && !showsEnglish(text, declaredLanguage))) {
            return false;
        }
        return reading.isEnglish().test(text);
    }

    private static boolean showsEnglish(String text, String declaredLanguage) {
        return declaredLanguage.isEmpty()
                ? ENGLISH.matcher(text).find()
                : declaredLanguage.toLowerCase(Locale.ROOT).startsWith("en");
    }

    /** Returns whether the story is short enough to be an error message or a bot check. */
    boolean mayBeErrorPage() {
        return isEnglish && article.text().length() < MAX_ERROR_LENGTH;
    }
}
