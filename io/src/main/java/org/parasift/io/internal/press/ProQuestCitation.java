package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.PressDate;

/** Finds the source and date among the labelled fields of a ProQuest article, in any interface language. */
final class ProQuestCitation {
    /** The place or date after the source, as in "The Courier ; London [London]. 3 Nov 2031: 4." */
    private static final Pattern AFTER_SOURCE =
            Pattern.compile("(?:;| \\[| ,|[.,]? \\(?(?:\\d\\d? )?\\p{L}{3,4} (?:\\d\\d?, )?\\d{4}(?U:\\b)).*");

    private static final Pattern INFO = Pattern.compile("Publication info");
    private static final Pattern SOURCE = publicationLabel("t[ií]t|名称|名稱|标题|標題|タイトル|제목");
    private static final Pattern DATE = publicationLabel("dat[eau]|fecha|日|날짜|일");
    private static final Pattern TRANSLATED_INFO = publicationLabel("info|信息|資訊|情報|정보");

    private static final int MAX_INFO_LENGTH = 250;

    private ProQuestCitation() {}

    /** Reads the lines below a headline. */
    static Citation below(String title, List<String> lines) {
        List<String> fields = fields(lines);
        String info = field(fields, INFO).orElseGet(() -> publicationInfo(fields));
        String source = AFTER_SOURCE.matcher(field(fields, SOURCE).orElse(info)).replaceFirst("");
        return new Citation(title, source, field(fields, DATE).orElse(info));
    }

    /** Returns whether a line is the field with the source or the date. */
    static boolean isPublicationField(String line) {
        String label = ExportLines.label(line);
        return SOURCE.matcher(label).matches() || DATE.matcher(label).matches();
    }

    /** Returns whether a line has the label "Publication info" in any language. */
    static boolean hasInfoLabel(String line) {
        return TRANSLATED_INFO.matcher(ExportLines.label(line)).matches();
    }

    /** Returns whether a line cites a publication with its place and date, with or without a label. */
    static boolean isInfo(String line) {
        return line.length() <= 2 * MAX_INFO_LENGTH && line.contains(" [") && PressDate.hasYear(line);
    }

    /** Returns each field as one line. In a table, its value is below its label. */
    private static List<String> fields(List<String> lines) {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (ExportLines.isField(line)) {
                boolean isLabel = ExportLines.labelEnd(line) == line.length();
                fields.add(isLabel ? line + " " + ExportLines.at(lines, i + 1) : line);
            }
        }
        return fields;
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
