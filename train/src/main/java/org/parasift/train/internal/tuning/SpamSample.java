package org.parasift.train.internal.tuning;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.io.Resources;

/**
 * Model-written advertisements, prompts and gossip, which no model is trained on. They show whether fine-tuning has made
 * a model forget common spam, which a table with few spam rows cannot show.
 */
public final class SpamSample {
    private static final List<String> PARAGRAPHS =
            Resources.text(SpamSample.class, "spam-sample.txt").lines().toList();

    /** A smaller loss, in paragraphs, is within the noise. */
    private static final int CLEAR_LOSS = 4;

    private SpamSample() {}

    /** Returns a warning if a model removes clearly fewer of the paragraphs than the one that it started from. */
    public static Optional<String> warning(Model tuned, Model base, String baseName) {
        long before = removed(TopicSetting.like(tuned, base));
        long after = removed(tuned);
        if (before - after < CLEAR_LOSS) {
            return Optional.empty();
        }
        return Optional.of(
                "the saved model is worse than the " + baseName + " model on common spam: it removes " + after
                        + " of " + PARAGRAPHS.size() + " sample paragraphs instead of " + before
                        + ". Add spam rows of more kinds, unless you want to keep such text.");
    }

    private static long removed(Model model) {
        ParagraphClassifier classifier = ParagraphClassifier.of(model);
        return PARAGRAPHS.stream()
                .filter(text -> classifier.classifyText(text).decision() == Decision.DROP)
                .count();
    }
}
