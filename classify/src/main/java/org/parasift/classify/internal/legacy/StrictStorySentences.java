package org.parasift.classify.internal.legacy;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.legacy.columns.SentenceScores;
import org.parasift.classify.internal.legacy.columns.StorySentenceRule;
import org.parasift.classify.internal.legacy.columns.VoiceColumns;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.text.lines.LineForm;

/** Applies the stricter test for story sentences that models without {@link VoiceColumns} were calibrated with. */
public final class StrictStorySentences implements StorySentenceRule {
    /** Returns whether the trees of a model require this rule. */
    public static boolean areRequiredBy(Optional<Ensemble> second) {
        return second.filter(trees -> !trees.columns().containsAll(VoiceColumns.NAMES))
                .isPresent();
    }

    @Override
    public boolean appliesTo(@Nullable LineForm form) {
        return true;
    }

    @Override
    public String select(SentenceScores sentences) {
        boolean opensWell = sentences.first().boilerplate() <= 0 || sentences.opensWithShortPrompt();
        return sentences.bestIf(sentences.best().isProbablyStory() && opensWell, sentences.highestSpam());
    }

    @Override
    public boolean searchesUnseparatedText() {
        return false;
    }
}
