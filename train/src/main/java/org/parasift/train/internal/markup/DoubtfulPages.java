package org.parasift.train.internal.markup;

import org.parasift.train.internal.settings.Settings;

/**
 * Recognizes pages whose ground truth probably omits part of the story. Training on them would teach that ordinary
 * paragraphs are boilerplate. The test is one-sided: a page on which the model misses story text is never doubtful.
 *
 * @param minCharacters the least size of a block that counts as prose
 * @param margin the least log-odds of story for such a block
 * @param omittedScale the most such prose that the ground truth may omit, relative to the size of its story
 */
record DoubtfulPages(int minCharacters, double margin, double omittedScale) {
    static DoubtfulPages of(Settings settings) {
        return new DoubtfulPages(
                settings.integer("markup.doubtful.min-characters"),
                settings.number("markup.doubtful.margin"),
                settings.number("markup.doubtful.omitted-scale"));
    }

    /** Tests a page, given the log-odds of spam from a model that has not seen its site. */
    boolean isDoubtful(TrainingPage<?> page, double[] scores) {
        double story = 0;
        double omitted = 0;
        for (int i = 0; i < scores.length; i++) {
            float length = page.rows().length(i);
            if (page.story()[i]) {
                story += length;
            } else if (page.weights()[i] > 0 && length >= minCharacters && scores[i] < -margin) {
                omitted += length;
            }
        }
        return omitted > omittedScale * story;
    }
}
