package org.parasift.io.internal.press.article;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a layout finds in the lines of one article. Any line that is in neither list is the database's own.
 *
 * @param start the index of the article's first line in its piece, which may begin with a cover page
 * @param body the lines of the story, without their labels
 * @param outside the prose above or below the article, such as a user's notes
 * @param signs how many signs of the layout the lines have; one that ordinary texts never have counts twice
 * @param spaced whether blank lines separate the paragraphs of a Word file, even if it has no empty ones
 */
public record ArticleParts(
        Citation citation, int start, List<ExportLine> body, List<ExportLine> outside, int signs, boolean spaced) {
    /** A piece with fewer signs keeps all its lines. Several pieces with this many are an export. */
    public static final int SIGNS_OF_ARTICLE = 2;

    public ArticleParts {
        body = body.stream().filter(line -> !line.text().isEmpty()).toList();
        Set<ExportLine> inBody = outside.isEmpty() ? Set.of() : new HashSet<>(body);
        outside = outside.stream().filter(line -> !inBody.contains(line)).toList();
    }

    /** Returns the parts of lines that no layout knows. */
    public static ArticleParts unknown(List<ExportLine> lines) {
        return new ArticleParts(Citation.NONE, 0, lines, List.of(), 0, true);
    }

    public static int count(boolean... signs) {
        int count = 0;
        for (boolean sign : signs) {
            count += sign ? 1 : 0;
        }
        return count;
    }

    /** Returns these parts with more prose outside the article. */
    public ArticleParts withOutside(List<ExportLine> prose) {
        return new ArticleParts(
                citation,
                start,
                body,
                Stream.concat(outside.stream(), prose.stream()).toList(),
                signs,
                spaced);
    }

    public ArticleParts withStart(int index) {
        return new ArticleParts(citation, index, body, outside, signs, spaced);
    }

    /** Returns the body and the prose around it, in the order of a text file. */
    public List<ExportLine> allProse() {
        return Stream.concat(outside.stream(), body.stream())
                .distinct()
                .sorted(Comparator.comparingInt(line -> line.range().index()))
                .toList();
    }

    /** Returns the text of the body. */
    public String text() {
        StringBuilder text = new StringBuilder();
        for (ExportLine line : body) {
            if (!text.isEmpty()) {
                text.append(spaced && !line.formatting().continued() ? "\n\n" : line.space());
            }
            text.append(line.text());
        }
        return text.isEmpty() ? "" : text + "\n";
    }
}
