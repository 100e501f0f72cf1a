package org.parasift.builder.segments;

import java.util.SplittableRandom;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.parts.segmenter.GapModel;
import org.parasift.classify.internal.parts.segmenter.JoinFeatures;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.TextLines;
import org.parasift.text.Article;
import org.parasift.train.internal.fit.ColumnTable;
import org.parasift.train.internal.fit.TreeFitter;
import org.parasift.train.internal.settings.Settings;

/** Trains the trees that decide whether a line continues on the next. */
final class JoinTraining {
    private final Settings settings;
    private final ColumnTable table = new ColumnTable(JoinFeatures.NAMES);

    JoinTraining(Settings settings) {
        this.settings = settings;
    }

    /** Adds the line breaks of an article, with the scores of a gap model that has not seen its site. */
    void add(Scrape scrape, GapModel gaps, SplittableRandom random) {
        Article article = scrape.article();
        // The layout is built only to obtain the lines in the form that a joiner gets.
        Layout _ = new Layout(article, lines -> {
            addBreaks(scrape, article, lines, gaps, random);
            return new boolean[lines.size()];
        });
    }

    private void addBreaks(Scrape scrape, Article article, TextLines lines, GapModel gaps, SplittableRandom random) {
        JoinFeatures features = new JoinFeatures(lines, gaps.scorer());
        int[] candidates = JoinFeatures.candidates(lines);
        double fraction = (double) settings.integer("segments.joins.max-lines") / candidates.length;
        for (int line : candidates) {
            if (random.nextDouble() < fraction) {
                int next = article.paragraphs().get(lines.index(line + 1)).start();
                table.add(features.row(line), !scrape.startsParagraph(next), 1);
            }
        }
    }

    Trees fit() {
        return TreeFitter.fit(table, settings.trees("segments.joins"), settings.seed());
    }
}
