package org.parasift.io.internal.write;

import java.util.Set;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.internal.markdown.Outline;
import org.parasift.io.internal.press.PressArticle;
import org.parasift.io.internal.press.PressExports;

/** Puts the title of an article from a press export above its text, in the outputs that have no field for it. */
public final class ExportHeadings {
    private static final Set<Format> FORMATS = Set.of(Format.TEXT, Format.HTML, Format.MHTML, Format.DOCX);

    private ExportHeadings() {}

    /** Returns whether a record is an article of a press export. */
    public static boolean isExported(Document document) {
        return document instanceof Document.Text text
                && FORMATS.contains(text.origin().format())
                && text.origin().rows().size() == 1
                && text.origin().rows().get(0).header().names().equals(PressArticle.COLUMNS);
    }

    /** Returns whether an article is from an export in Word's format. */
    public static boolean isFromWord(Document.Text text) {
        return isExported(text)
                && Format.of(text.origin().file()).filter(Format.DOCX::equals).isPresent();
    }

    /** Returns what precedes a cleaned text. It is empty if the text has its headline, or the user has excluded it. */
    static String aboveCleaned(Document.Text text, CleanedArticle result) {
        if (!isExported(text) || result.isDroppedByTopicFilter() || isDroppedByPhrase(text, result)) {
            return "";
        }
        return heading(text, result.text(), text.origin().structure().isPresent());
    }

    /** Returns what precedes a text that is written without cleaning. A text export still has its header. */
    static String aboveOriginal(Document.Text text) {
        return isExported(text) && text.origin().format() != Format.TEXT
                ? heading(text, text.article().text(), false)
                : "";
    }

    private static boolean isDroppedByPhrase(Document.Text text, CleanedArticle result) {
        return PressExports.headlineIn(text.article().text(), text.title()).stream()
                .filter(line -> line.index() < result.verdicts().size() && result.isRemoved(line.index()))
                .flatMap(line -> result.rule(line.index()).stream())
                .anyMatch(rule -> rule.startsWith("phrase: "));
    }

    private static String heading(Document.Text text, String body, boolean markdown) {
        String title = text.origin().rows().get(0).cell(PressArticle.COLUMNS.indexOf("title"));
        if (title.isEmpty() || !PressExports.headlineIn(body, title).isEmpty()) {
            return "";
        }
        String lineEnd = text.article().text().contains("\r\n") ? "\r\n" : "\n";
        boolean needsGap = !body.isEmpty() && !body.startsWith(lineEnd);
        return (markdown ? Outline.heading(title) : title) + lineEnd + (needsGap ? lineEnd : "");
    }
}
