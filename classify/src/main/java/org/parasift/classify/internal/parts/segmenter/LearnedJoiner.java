package org.parasift.classify.internal.parts.segmenter;

import java.util.function.ToDoubleFunction;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.text.lines.JoiningRules;
import org.parasift.classify.internal.text.lines.LineJoiner;
import org.parasift.classify.internal.text.lines.TextLines;

/** Joins the broken lines of English text with trees over {@link JoinFeatures}. Owned by one thread. */
public final class LearnedJoiner implements LineJoiner {
    private final GapModel.Scorer gaps;
    private final ToDoubleFunction<float[]> trees;
    private final EnglishCheck english;

    /** Creates a joiner whose {@code trees} give the log-odds that a line continues. */
    public LearnedJoiner(GapModel gaps, ToDoubleFunction<float[]> trees, EnglishCheck english) {
        this.gaps = gaps.scorer();
        this.trees = trees;
        this.english = english;
    }

    @Override
    public boolean[] continuations(TextLines lines) {
        boolean[] continues = new boolean[lines.size()];
        int[] candidates = JoinFeatures.candidates(lines);
        if (candidates.length == 0) {
            return continues;
        }
        char[] chars = lines.article().text().toCharArray();
        if (english.measure(chars, 0, chars.length).isOther()) {
            return JoiningRules.INSTANCE.continuations(lines);
        }
        JoinFeatures features = new JoinFeatures(lines, gaps);
        for (int line : candidates) {
            continues[line] = trees.applyAsDouble(features.row(line)) > 0;
        }
        return continues;
    }
}
