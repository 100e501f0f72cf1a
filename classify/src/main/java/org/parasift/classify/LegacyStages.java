package org.parasift.classify;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.classify.internal.text.LineForms;
import org.parasift.classify.internal.text.PreparedArticle;
import org.parasift.classify.internal.text.WrappedLines;
import org.parasift.text.Article;
import org.parasift.text.MarkdownText;

/**
 * Stages that only models of format versions 1 and 2 use. Stored models depend on their exact behaviour, so do not change
 * them.
 */
final class LegacyStages {
    /** Joins lines that were wrapped at a fixed width. */
    static final Preprocessor WRAPPED_LINES =
            article -> new Unwrapped(article, WrappedLines.of(article).orElse(null), Map.of());

    /** Removes Markdown syntax, then joins wrapped lines or else detects line forms. */
    static final Preprocessor MARKDOWN = article -> {
        Article plain = MarkdownText.plain(article);
        WrappedLines wrapped = WrappedLines.of(plain).orElse(null);
        return new Unwrapped(plain, wrapped, wrapped == null ? LineForms.of(article, plain) : Map.of());
    };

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

    /** Removes the topic score that these models compute with their paragraph trees. */
    static TreeScorer withoutTopicTrees(TreeScorer tree) {
        return tree.outputs() <= ScoredParagraph.TOPIC
                ? tree
                : new TreeScorer(
                        tree.trees().outputs(ScoredParagraph.TOPIC),
                        tree.smoothing().filter(how -> how.output() < ScoredParagraph.TOPIC),
                        tree.second());
    }

    private record Unwrapped(Article source, @Nullable WrappedLines wrapped, Map<Integer, LineForm> forms)
            implements PreparedArticle {
        @Override
        public Article article() {
            return wrapped == null ? source : wrapped.joined();
        }

        @Override
        public int lines() {
            return source.paragraphs().size();
        }

        @Override
        public int paragraphOf(int line) {
            return wrapped == null ? line : wrapped.paragraphs().get(line);
        }

        @Override
        public boolean isJoined(int line) {
            return wrapped != null && wrapped.isPart(line);
        }
    }
}
