package org.parasift.io.internal.read;

import java.util.List;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.fasttext.FastTextLine;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/**
 * Hides fastText's labels in {@link Format#LINES} from the model, for which they would be the answer. The article keeps
 * the whole line, so that the output can too, and its paragraph is the part between the labels.
 */
public final class LabelledLines {
    private LabelledLines() {}

    /** Returns a line without its labels, as training reads it. */
    public static String text(String line) {
        return ParagraphSplitter.trim(FastTextLine.textOf(line));
    }

    /** Returns the article of a line. If a label interrupts the text, the paragraph is the whole line. */
    static Article article(String id, String line) {
        String text = text(line);
        if (text.isEmpty()) {
            return new Article(id, line, List.of());
        }
        int start = line.indexOf(text);
        // The text may also occur in the name of a label: __label__sport sport
        while (start >= 0 && isInLabel(line, start)) {
            start = line.indexOf(text, start + 1);
        }
        return start < 0
                ? Article.of(id, List.of(line))
                : new Article(id, line, List.of(new Paragraph(0, 0, start, start + text.length())));
    }

    private static boolean isInLabel(String line, int offset) {
        int label = line.lastIndexOf("__label__", offset);
        return label >= 0
                && line.substring(label, offset).chars().noneMatch(c -> c == ',' || Character.isWhitespace(c));
    }

    /** Returns the record that the line would give without its labels. */
    public static InputDocument.Text withoutLabels(InputDocument.Text record) {
        String line = record.article().text();
        return record.origin().format() == Format.LINES
                        && FastTextLine.hasLabel(line)
                        && !record.article().paragraphs().isEmpty()
                ? new InputDocument.Text(record.id(), Article.of(record.id(), List.of(text(line))), record.origin())
                : record;
    }

    /** Fails a blank line, for a command that writes one label per line. */
    public static void requireText(InputDocument.Text line) {
        if (line.origin().format() == Format.LINES
                && line.article().paragraphs().isEmpty()) {
            String number = line.id().substring(line.id().lastIndexOf(':') + 1);
            throw new InvalidInputException(
                    InputFiles.shown(line.origin().file()), Long.parseLong(number), "a blank line", "a text");
        }
    }
}
