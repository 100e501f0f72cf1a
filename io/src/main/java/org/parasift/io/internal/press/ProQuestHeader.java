package org.parasift.io.internal.press;

import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.ExportLine;

/** Recognizes the lines that ProQuest puts above the text of an article. */
final class ProQuestHeader {
    static final Pattern COUNTER =
            Pattern.compile("\\p{L}+ \\d+ ?(?:\\p{L}{2,3}|/) ?\\d+|第 ?\\d+\\D{1,8}共 ?\\d+\\D{0,5}");

    static final Pattern FULL_TEXT = label("full text|fulltext|volltext|texte intégral|texto completo"
            + "|texto integral|testo completo|volledige tekst|pełny tekst|полный текст|tam metin|全文|전문|원문");

    static final Pattern ABSTRACT =
            label("(?:abstract|résumé|resumen|resumo|kurzfassung|zusammenfassung|摘要|抄録|초록)(?: \\([^()]{1,20}\\))?");

    static final Pattern HEADER_FIELD = Pattern.compile("(?:Author|Publication info|Links):");

    /** The labels of the author and the links in the languages of {@link #FULL_TEXT}. */
    static final Pattern TRANSLATED_FIELD = label("aut(?:h?or|eur|ore)(?:e?s|en)?|автор|yazar|作者|著者|저자"
            + "|liens|enlaces|collegamenti|koppelingen|łącza|ссылки|bağlantılar|链接|連結|リンク|링크");

    /** The lines that ProQuest adds to a header or a text, and its placeholders for a missing one. */
    static final Pattern OWN_LINE = Pattern.compile("(?i)ProQuest document link|https?://(?=\\S*?/docview/)\\S++"
            + "|Enlarge this image\\.|(?:None|Not) available\\.?|Word count: \\d++|Full text|Details");

    private ProQuestHeader() {}

    static boolean isFullText(ExportLine line) {
        return line.startsWith(FULL_TEXT);
    }

    /** Returns whether a line is an article's counter, or a field between its headline and its text. */
    static boolean isInHeader(ExportLine line) {
        return line.matches(COUNTER) || isHeaderField(line);
    }

    static boolean isHeaderField(ExportLine line) {
        return line.startsWith(HEADER_FIELD)
                || line.startsWith(ABSTRACT)
                || line.startsWith(FULL_TEXT)
                || line.matches(OWN_LINE);
    }

    /** Matches a label with its colon, or as a heading. */
    private static Pattern label(String names) {
        return Pattern.compile("(?iu)(?:" + names + ")(?:\\h?[:：]|$)");
    }
}
