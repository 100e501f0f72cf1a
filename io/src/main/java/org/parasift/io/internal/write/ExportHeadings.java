package org.parasift.io.internal.write;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.markdown.Outline;
import org.parasift.io.internal.press.PressExports;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.text.Paragraph;

/** Puts the title of an article from a press export above its text, in the outputs that have no field for it. */
public final class ExportHeadings {
    private static final Set<Format> FORMATS = Set.of(Format.TEXT, Format.HTML, Format.MHTML, Format.DOCX);

    private ExportHeadings() {}

    /** Returns whether a record is an article of a press export. */
    public static boolean isExported(InputDocument document) {
        return document instanceof InputDocument.Text text
                && FORMATS.contains(text.origin().format())
                && text.origin()
                        .row()
                        .filter(row -> row.header().names().equals(PressArticle.COLUMNS))
                        .isPresent();
    }

    /** Returns whether a record is from an export in HTML, Word or RTF, whose headlines are not in the text. */
    public static boolean hasSeparateTitle(InputDocument document) {
        return document instanceof InputDocument.Text text
                && isExported(text)
                && text.origin().format() != Format.TEXT;
    }

    /** Returns what precedes a cleaned text. It is empty if the text has its headline, or the user has excluded it. */
    static String aboveCleaned(InputDocument.Text text, CleanedArticle cleaned) {
        CleaningResult result = CleaningResult.of(cleaned);
        if (!isExported(text)) {
            return "";
        }
        // A text export has the lines of its headline, so their predictions show which rules apply.
        String title = result.exportedTitle()
                .filter(own -> text.origin().format() != Format.TEXT)
                .orElseGet(() -> result.isDroppedByTopicFilter() ? "" : titleWithoutDroppedLines(text, result));
        return heading(
                text,
                title,
                result.textWithKeptFields(),
                text.origin().structure().isPresent());
    }

    /** Returns the length of the lines that keep phrases have put above a cleaned text. */
    static int lengthOfKeptFields(InputDocument.Text text, CleanedArticle result) {
        return isExported(text) ? CleaningResult.of(result).textWithKeptFields().indexOf(result.text()) : 0;
    }

    /** Returns what precedes a text that is written without cleaning. A text export still has its header. */
    static String aboveOriginal(InputDocument.Text text) {
        return hasSeparateTitle(text)
                ? heading(text, title(text), text.article().text(), false)
                : "";
    }

    /** A phrase rule removes only the lines of the headline that it matches. */
    private static String titleWithoutDroppedLines(InputDocument.Text text, CleaningResult result) {
        List<Paragraph> lines = PressExports.headlineIn(text.article().text(), text.title());
        if (lines.stream().noneMatch(line -> isDroppedByPhrase(line, result))) {
            return title(text);
        }
        return lines.stream()
                .filter(line -> !isDroppedByPhrase(line, result))
                .map(text.article()::text)
                .collect(Collectors.joining(" "));
    }

    private static boolean isDroppedByPhrase(Paragraph line, CleaningResult result) {
        return line.index() < result.verdicts().size()
                && result.isRemoved(line.index())
                && result.rule(line.index())
                        .filter(rule -> rule.startsWith("phrase: "))
                        .isPresent();
    }

    private static String title(InputDocument.Text text) {
        return text.origin().row().orElseThrow().cell(PressArticle.COLUMNS.indexOf("title"));
    }

    private static String heading(InputDocument.Text text, String title, String body, boolean markdown) {
        if (title.isEmpty() || !PressExports.headlineIn(body, title).isEmpty()) {
            return "";
        }
        String lineEnd = text.article().text().contains("\r\n") ? "\r\n" : "\n";
        boolean needsGap = !body.isEmpty() && !body.startsWith(lineEnd);
        return (markdown ? Outline.heading(title) : title) + lineEnd + (needsGap ? lineEnd : "");
    }
}
