package org.parasift.classify;

import java.util.List;
import java.util.Map;
import org.parasift.classify.internal.score.ScoreAdjustment;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.score.TreeScorer;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.classify.internal.text.LineForms;
import org.parasift.classify.internal.text.WrappedLines;
import org.parasift.text.Article;
import org.parasift.text.MarkdownText;
import org.parasift.text.Paragraph;

/**
 * Stages that only models of format versions 1 and 2 use. Stored models depend on their exact behaviour, so do not change
 * them.
 */
final class LegacyStages {
    /** Adds a fixed weight for each line form. Later models learn these weights. */
    static final ScoreAdjustment LINE_FORM_WEIGHTS = new ScoreAdjustment() {
        @Override
        public void adjust(ScoredParagraph paragraph) {
            LineForm form = paragraph.form();
            for (int output = 0; form != null && output < paragraph.scores.length; output++) {
                paragraph.scores[output] += form.evidence(output);
            }
        }

        @Override
        public void explain(ScoredParagraph paragraph, int output, List<Reason> reasons) {
            LineForm form = paragraph.form();
            if (form != null && form.evidence(output) != 0) {
                reasons.add(new Reason(form.feature(), 1, form.evidence(output)));
            }
        }
    };

    private LegacyStages() {}

    /** Joins lines that were wrapped at a fixed width. With {@code markdown}, removes its syntax and detects line forms. */
    static Layout prepare(Article article, boolean markdown) {
        Article plain = markdown ? MarkdownText.plain(article) : article;
        WrappedLines wrapped = WrappedLines.of(plain).orElse(null);
        if (wrapped != null) {
            return new Layout(wrapped.joined(), wrapped.paragraphs(), Map.of());
        }
        List<Integer> lines = plain.paragraphs().stream().map(Paragraph::index).toList();
        return new Layout(plain, lines, markdown ? LineForms.of(article, plain) : Map.of());
    }

    /** Removes the topic score that these models compute with their paragraph trees. */
    static TreeScorer withoutTopicTrees(TreeScorer tree) {
        return tree.outputs() <= ScoredParagraph.TOPIC
                ? tree
                : new TreeScorer(
                        tree.trees().firstOutputs(ScoredParagraph.TOPIC),
                        tree.smoothing().filter(how -> how.output() < ScoredParagraph.TOPIC),
                        tree.second());
    }
}
