package org.parasift.io.internal.markdown;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.text.ParagraphSplitter;

/** What cleaning has left of a line, with the style of each character. It neither starts nor ends with whitespace. */
final class KeptLine {
    final Line line;
    final String text;

    /** Whether nothing was cut from the line. */
    final boolean whole;

    private final Style[] styles;

    /** Consecutive lines in the same container, which is null for lines that are in none. */
    record Group(@Nullable Container container, List<KeptLine> lines) {}

    /** Cuts the removed characters out of a line that starts at an offset of the page's text. */
    KeptLine(Line line, String page, int start, BitSet removed) {
        StringBuilder kept = new StringBuilder(line.end() - start);
        this.line = line;
        this.styles = new Style[line.end() - start];
        Style style = Style.PLAIN;
        int source = 0;
        int run = 0;
        boolean cut = false;
        for (int i = start; i < line.end(); i++) {
            char c = page.charAt(i);
            // The source has the same characters in the same order, with more whitespace.
            source = c == ' ' ? source : line.source().indexOf(c, source);
            while (run < line.runs().size() && line.runs().get(run).start() <= source) {
                style = line.runs().get(run++).style();
            }
            source += c == ' ' ? 0 : 1;
            cut |= removed.get(i);
            if (!removed.get(i) && !(kept.isEmpty() && isSpace(c))) {
                styles[kept.length()] = style;
                kept.append(ParagraphSplitter.isLineEnd(c) ? ' ' : c);
            }
        }
        while (!kept.isEmpty() && isSpace(kept.charAt(kept.length() - 1))) {
            kept.setLength(kept.length() - 1);
        }
        this.text = kept.toString();
        this.whole = !cut;
        styleSpaces();
    }

    private void styleSpaces() {
        for (int i = 1; i < text.length(); i++) {
            int start = i;
            while (isSpace(text.charAt(i))) {
                i++;
            }
            if (i > start) {
                Arrays.fill(styles, start, i, styles[start].between(styles[start - 1], styles[i]));
            }
        }
    }

    static boolean isSpace(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == '\u0085';
    }

    Style style(int index) {
        return styles[index];
    }

    boolean isBold() {
        return Arrays.stream(styles, 0, text.length()).allMatch(style -> style.has(Style.BOLD));
    }

    /** Groups lines by their container at a depth, counted from 0. */
    static List<Group> byContainer(List<KeptLine> lines, int depth) {
        return split(lines, kept -> kept.container(depth)).stream()
                .map(group -> new Group(group.getFirst().container(depth), group))
                .toList();
    }

    static List<List<KeptLine>> byParagraph(List<KeptLine> lines) {
        return split(lines, kept -> kept.line.paragraph());
    }

    private @Nullable Container container(int depth) {
        return depth < line.containers().size() ? line.containers().get(depth) : null;
    }

    private static List<List<KeptLine>> split(List<KeptLine> lines, Function<KeptLine, @Nullable Object> key) {
        List<List<KeptLine>> groups = new ArrayList<>();
        int start = 0;
        for (int i = 1; i <= lines.size(); i++) {
            if (i == lines.size() || !Objects.equals(key.apply(lines.get(i)), key.apply(lines.get(start)))) {
                groups.add(lines.subList(start, i));
                start = i;
            }
        }
        return groups;
    }

    /** Returns the number of characters in some lines. */
    static int length(List<KeptLine> lines) {
        return lines.stream().mapToInt(kept -> kept.text.length()).sum();
    }
}
