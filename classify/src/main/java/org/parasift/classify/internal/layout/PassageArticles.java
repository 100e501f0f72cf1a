package org.parasift.classify.internal.layout;

import java.util.ArrayList;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Presents passages as the articles that other steps read. */
final class PassageArticles {
    private PassageArticles() {}

    /** Returns an article with one paragraph per text, each from a passage. That is the source if nothing has changed. */
    static Article of(Article source, List<Passage> passages, List<String> texts) {
        if (isUnchanged(source, passages, texts)) {
            return source;
        }
        int start = 0;
        List<Paragraph> paragraphs = new ArrayList<>(texts.size());
        int block = 0;
        for (int p = 0; p < texts.size(); p++) {
            if (p > 0) {
                block += passages.get(p).firstLine().block()
                                > passages.get(p - 1).firstLine().block()
                        ? 1
                        : 0;
            }
            int end = start + texts.get(p).length();
            paragraphs.add(new Paragraph(p, block, start, end));
            start = end + 1;
        }
        return new Article(source.id(), String.join("\n", texts), paragraphs);
    }

    private static boolean isUnchanged(Article source, List<Passage> passages, List<String> texts) {
        if (texts.size() != source.paragraphs().size()) {
            return false;
        }
        for (Paragraph line : source.paragraphs()) {
            String text = texts.get(line.index());
            MappedText visible = passages.get(line.index()).visible();
            boolean isEqual = visible.isCopyOf(line)
                    ? text.equals(visible.text())
                    : text.length() == line.length() && source.text().startsWith(text, line.start());
            if (!isEqual) {
                return false;
            }
        }
        return true;
    }

    /** Returns an article with the first line of each passage, as it was written. Its blocks mean nothing. */
    static Article firstLines(Article source, List<Passage> passages) {
        if (passages.size() == source.paragraphs().size()) {
            return source;
        }
        List<Paragraph> lines = new ArrayList<>(passages.size());
        for (Passage passage : passages) {
            lines.add(new Paragraph(
                    lines.size(), 0, passage.start(), passage.firstLine().end()));
        }
        return new Article(source.id(), source.text(), lines);
    }
}
