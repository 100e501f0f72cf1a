package org.parasift.classify.internal.parts.layout;

import java.util.ArrayList;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Presents paragraphs as the articles that other steps read. */
final class VisibleArticles {
    private VisibleArticles() {}

    /** Returns an article with one line per text, each from a paragraph. That is the source if nothing has changed. */
    static Article of(Article source, List<VisibleParagraph> paragraphs, List<String> texts) {
        if (isUnchanged(source, paragraphs, texts)) {
            return source;
        }
        int start = 0;
        List<Paragraph> lines = new ArrayList<>(texts.size());
        int block = 0;
        for (int p = 0; p < texts.size(); p++) {
            if (p > 0) {
                block += paragraphs.get(p).firstLine().block()
                                > paragraphs.get(p - 1).firstLine().block()
                        ? 1
                        : 0;
            }
            int end = start + texts.get(p).length();
            lines.add(new Paragraph(p, block, start, end));
            start = end + 1;
        }
        return new Article(source.id(), String.join("\n", texts), lines);
    }

    private static boolean isUnchanged(Article source, List<VisibleParagraph> paragraphs, List<String> texts) {
        if (texts.size() != source.paragraphs().size()) {
            return false;
        }
        for (Paragraph line : source.paragraphs()) {
            String text = texts.get(line.index());
            MappedText visible = paragraphs.get(line.index()).visible();
            boolean isEqual = visible.isCopyOf(line)
                    ? text.equals(visible.text())
                    : text.length() == line.length() && source.text().startsWith(text, line.start());
            if (!isEqual) {
                return false;
            }
        }
        return true;
    }

    /** Returns an article with the first line of each paragraph, as it was written. Its blocks mean nothing. */
    static Article firstLines(Article source, List<VisibleParagraph> paragraphs) {
        if (paragraphs.size() == source.paragraphs().size()) {
            return source;
        }
        List<Paragraph> lines = new ArrayList<>(paragraphs.size());
        for (VisibleParagraph paragraph : paragraphs) {
            lines.add(new Paragraph(
                    lines.size(), 0, paragraph.start(), paragraph.firstLine().end()));
        }
        return new Article(source.id(), source.text(), lines);
    }
}
