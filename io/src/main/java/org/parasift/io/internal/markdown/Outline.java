package org.parasift.io.internal.markdown;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.renderer.markdown.MarkdownRenderer;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** The text of a page with the markup that Markdown can express. It holds no part of the parsed page. Immutable. */
public final class Outline {
    private static final MarkdownRenderer RENDERER = MarkdownRenderer.builder()
            .extensions(List.of(TablesExtension.create()))
            .build();

    private final String text;
    private final List<Line> lines;
    private final String base;

    Outline(String text, List<Line> lines, String base) {
        this.text = text;
        this.lines = List.copyOf(lines);
        this.base = base;
    }

    /**
     * Writes what is kept of the page.
     *
     * @param result the result of cleaning the page's text; in any other text, only the page's lines have markup
     * @param address the page's URL, or an empty string
     */
    public String toMarkdown(CleanedArticle result, String address) {
        return toMarkdown(result.original().text(), CleaningResult.of(result).removedOffsets(), address);
    }

    /** Writes a line of plain text as a top-level heading, without a line end. */
    public static String heading(String title) {
        Heading heading = new Heading();
        heading.setLevel(1);
        Escapes.addText(heading, title, Escapes.Place.HEADING);
        return RENDERER.render(heading).strip();
    }

    /** Writes a text without the characters at some of its offsets. */
    String toMarkdown(String original, BitSet removed, String address) {
        // A page that is read as one paragraph lacks the whitespace at its ends.
        int shift =
                text.equals(original) || ParagraphSplitter.trim(text).equals(original) ? text.indexOf(original) : -1;
        if (shift < 0) {
            return alignedWith(original).toMarkdown(original, removed, address);
        }
        List<KeptLine> kept = kept(shift == 0 ? removed : shifted(removed, shift));
        Links links = new Links(address, base, KeptLine.length(kept));
        return kept.isEmpty() ? "" : RENDERER.render(new Blocks(new Inlines(links)).document(kept));
    }

    /**
     * Transfers the markup to the equal lines of another text, such as a feed item with its title. The lines are matched
     * from the end, so that a title cannot take the markup of a later copy.
     */
    private Outline alignedWith(String other) {
        Map<String, Deque<Line>> byText = new HashMap<>();
        int start = 0;
        for (Line line : lines) {
            byText.computeIfAbsent(ParagraphSplitter.trim(text.substring(start, line.end())), any -> new ArrayDeque<>())
                    .push(line);
            start = line.end();
        }
        Article article = ParagraphSplitter.split("", other);
        Deque<Line> aligned = new ArrayDeque<>();
        int limit = Integer.MAX_VALUE;
        for (int index = article.paragraphs().size() - 1; index >= 0; index--) {
            int end = article.paragraphs().get(index).end();
            Deque<Line> equal = byText.getOrDefault(article.text(index), new ArrayDeque<>());
            Line match = equal.poll();
            while (match != null && match.end() >= limit) {
                match = equal.poll();
            }
            aligned.push(match == null ? Line.plain(end) : match.endingAt(end));
            limit = match == null ? limit : match.end();
        }
        return new Outline(other, List.copyOf(aligned), base);
    }

    private static BitSet shifted(BitSet offsets, int shift) {
        BitSet shifted = new BitSet();
        offsets.stream().forEach(offset -> shifted.set(offset + shift));
        return shifted;
    }

    private List<KeptLine> kept(BitSet removed) {
        List<KeptLine> kept = new ArrayList<>();
        int start = 0;
        int nextKept = -1;
        for (Line line : lines) {
            while (start < line.end() && ParagraphSplitter.isLineEnd(text.charAt(start))) {
                start++;
            }
            nextKept = nextKept < start ? removed.nextClearBit(start) : nextKept;
            if (nextKept < line.end()) {
                KeptLine rest = new KeptLine(line, text, start, removed);
                if (!ParagraphSplitter.trim(rest.text).isEmpty()) {
                    kept.add(rest);
                }
            }
            start = line.end() + 1;
        }
        return kept;
    }
}
