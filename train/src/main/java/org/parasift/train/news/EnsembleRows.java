package org.parasift.train.news;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Trees;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.fit.TreeFitter;
import org.parasift.train.fit.TreeSpec;

/** The training rows of one tree ensemble, with some columns hidden. */
final class EnsembleRows {
    private final ColumnTable table;
    private final float[] row;
    private final Page page = new Page();

    /** Creates an empty table that hides the columns matching {@code hiddenNames}. */
    EnsembleRows(List<String> columns, Pattern hiddenNames) {
        this.table = new ColumnTable(columns, hiddenNames);
        this.row = new float[columns.size()];
    }

    /** Adds those paragraphs that count; the rows of an article stand together. */
    void add(List<Example> paragraphs, ToDoubleFunction<Example> weight, FeatureExtractor extractor) {
        @Nullable Article open = null;
        for (Example paragraph : paragraphs) {
            if (!paragraph.counts()) {
                continue;
            }
            if (!paragraph.article().equals(open)) {
                open = paragraph.article();
                page.open(open, extractor.tokenizer());
            }
            extractor.fill(page, paragraph.paragraph(), row);
            table.add(row, NewsData.isSpam(paragraph), (float) weight.applyAsDouble(paragraph));
        }
    }

    /** Grows the trees. */
    Trees fit(TreeSpec spec, long seed) {
        return TreeFitter.fit(table, spec, seed);
    }
}
