package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads ProQuest's text export. A line of 60 underscores precedes each article, which has a headline and labelled fields.
 * Other sections, such as the cover page and the bibliography, stay with the article next to them.
 */
final class ProQuestText {
    private static final String RULE = "_".repeat(60);
    private static final Pattern SECTION = Pattern.compile("(?m)^(?=" + RULE + "\\h*+$)");

    /** A line with the document's number or address, whatever its label, or a label that only articles have. */
    private static final Pattern ARTICLE = Pattern.compile("(?m)^(?:.{0,30}ProQuest.{0,30}[:：]\\h*+\\d++\\h*+$"
            + "|(?:.{1,30}[:：]\\h*+)?https?://\\S*/docview/\\d|Publication (?:title|info):)");

    /** The place or date after the source, as in "The Courier ; London [London]. 3 Nov 2031: 4." */
    private static final Pattern AFTER_SOURCE =
            Pattern.compile("(?:;| \\[| ,|[.,]? \\(?(?:\\d\\d? )?\\p{L}{3,4} (?:\\d\\d?, )?\\d{4}\\b).*");

    private static final Pattern COUNTER =
            Pattern.compile("\\p{L}+ \\d+ ?(?:\\p{L}{2,3}|/) ?\\d+|第 ?\\d+\\D{1,8}共 ?\\d+\\D{0,5}");

    private static final Pattern INFO = Pattern.compile("Publication info");
    private static final Pattern SOURCE = publicationLabel("t[ií]t|名称|名稱|标题|標題|タイトル|제목");
    private static final Pattern DATE = publicationLabel("dat[eau]|fecha|日|날짜|일");

    private static final int MAX_INFO_LENGTH = 250;

    private ProQuestText() {}

    static List<PressArticle> articles(String text) {
        if (!text.contains(RULE)) {
            return List.of();
        }
        List<PressArticle> articles = new ArrayList<>();
        Citation citation = null;
        StringBuilder piece = new StringBuilder();
        for (String section : SECTION.split(text, -1)) {
            if (ARTICLE.matcher(section).find()) {
                if (citation != null) {
                    articles.add(citation.withText(piece.toString()));
                    piece.setLength(0);
                }
                citation = citation(ExportLines.of(section));
            }
            piece.append(section);
        }
        if (citation != null) {
            articles.add(citation.withText(piece.toString()));
        }
        return List.copyOf(articles);
    }

    private static Citation citation(List<String> lines) {
        int title = ExportLines.find(
                lines, 0, line -> !line.equals(RULE) && !COUNTER.matcher(line).matches());
        List<String> fields =
                lines.stream().skip(title + 1L).filter(ExportLines::isField).toList();
        String info = field(fields, INFO).orElseGet(() -> publicationInfo(fields));
        String source = AFTER_SOURCE.matcher(field(fields, SOURCE).orElse(info)).replaceFirst("");
        return new Citation(
                ExportLines.at(lines, title), source, field(fields, DATE).orElse(info));
    }

    /** Finds the publication in any interface language: it is the first short field with a year that is not prose. */
    private static String publicationInfo(List<String> fields) {
        return fields.stream()
                .map(ExportLines::value)
                .filter(value ->
                        value.length() <= MAX_INFO_LENGTH && !value.contains("://") && PressDate.hasYear(value))
                .filter(value -> !ExportLines.isSentence(value) || value.contains(" ["))
                .findFirst()
                .orElse("");
    }

    /** Matches a label with a word for "publication" and one of the given words, in any order. */
    private static Pattern publicationLabel(String words) {
        return Pattern.compile("(?iu)(?=.*(?:pubb?li[ck]a|veröffentlich|erschein|出版|출판|간행|발행)).*(?:" + words + ").*");
    }

    /** Returns the last field with a label, because the index fields follow the text. */
    private static Optional<String> field(List<String> fields, Pattern label) {
        return fields.stream()
                .filter(line -> label.matcher(ExportLines.label(line)).matches())
                .reduce((earlier, later) -> later)
                .map(ExportLines::value);
    }
}
