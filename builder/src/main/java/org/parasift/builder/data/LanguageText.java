package org.parasift.builder.data;

import java.util.List;
import java.util.stream.IntStream;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.train.corpus.Example;

/** A labelled text or whole page that trains the model for other languages, with one row per line. */
public record LanguageText(String language, boolean isPage, List<Example> rows) {
    /** The language of a scraped article whose record does not name one. */
    public static final String UNNAMED = "scraped";

    /** Returns the story with up to {@code margin} lines on each side. */
    public LanguageText around(int margin) {
        int[] story = IntStream.range(0, rows.size())
                .filter(i -> rows.get(i).isCounted() && !NewsExamples.isSpam(rows.get(i)))
                .toArray();
        if (story.length == 0) {
            return this;
        }
        int end = Math.min(rows.size(), story[story.length - 1] + 1 + margin);
        return with(SyntheticParagraph.of(rows.subList(Math.max(0, story[0] - margin), end)));
    }

    /** Returns whether the text was saved by a scraper or an extractor, rather than rendered from a page. */
    public boolean isScraped() {
        return !rows.getFirst().article().id().startsWith(NewsExamples.WEB_PAGE);
    }

    public String site() {
        return rows.getFirst().site();
    }

    public LanguageText with(List<SyntheticParagraph> parts) {
        return new LanguageText(
                language,
                false,
                SyntheticParagraph.rows(rows.getFirst().article().id(), parts, site()));
    }
}
