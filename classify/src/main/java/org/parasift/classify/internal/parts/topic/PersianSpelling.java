package org.parasift.classify.internal.parts.topic;

import java.util.ArrayList;
import java.util.List;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokenizer;

/**
 * Replaces the Arabic letters yeh and kaf with their Persian forms. Older keyboards and the charset windows-1256 have only the
 * Arabic ones, which look almost the same, but the vector tables spell Persian words with the Persian ones.
 */
public final class PersianSpelling {
    /** The code of Persian. */
    public static final String LANGUAGE = "fa";

    private static final char ARABIC_YEH = '\u064A';
    private static final char ALEF_MAKSURA = '\u0649';
    private static final char ARABIC_KAF = '\u0643';
    private static final char PERSIAN_YEH = '\u06CC';
    private static final char PERSIAN_KAF = '\u06A9';

    private PersianSpelling() {}

    /** Returns a Persian text in its standard spelling, which has the same length. */
    public static String standard(String text) {
        return text.replace(ARABIC_YEH, PERSIAN_YEH)
                .replace(ALEF_MAKSURA, PERSIAN_YEH)
                .replace(ARABIC_KAF, PERSIAN_KAF);
    }

    /** Returns a page with the same paragraphs in the standard spelling. That is the given page, or else the scratch page. */
    static AnalyzedPage standard(AnalyzedPage page, AnalyzedPage scratch) {
        StringBuilder text = new StringBuilder();
        List<Paragraph> paragraphs = new ArrayList<>();
        for (int p = 0; p < page.paragraphs(); p++) {
            int start = text.length();
            // A paragraph of invisible characters is empty by now, which an article does not allow.
            text.append(page.length(p) == 0 ? " " : page.paragraphText(p));
            paragraphs.add(new Paragraph(p, 0, start, text.length()));
            text.append('\n');
        }
        String respelled = standard(text.toString());
        if (respelled.contentEquals(text)) {
            return page;
        }
        scratch.open(new Article("", respelled, paragraphs), Tokenizer.standard());
        return scratch;
    }
}
