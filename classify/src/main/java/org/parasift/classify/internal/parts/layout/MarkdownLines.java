package org.parasift.classify.internal.parts.layout;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.markdown.Block;
import org.parasift.classify.internal.text.markdown.Inline;
import org.parasift.classify.internal.text.markdown.Markdown;
import org.parasift.classify.internal.text.units.Search;
import org.parasift.features.internal.text.Chars;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Relates the lines of an article to its Markdown blocks, and finds the lines that the syntax joins.
 *
 * <p>By the specification, consecutive lines form one paragraph. Plain text has one paragraph per line, so that rule
 * applies only to Markdown that is wrapped at a fixed width.
 */
final class MarkdownLines {
    /** The narrowest and widest columns that programs wrap at. */
    private static final int NARROWEST = 40;

    private static final int WIDEST = 130;

    /** Emphasis over more lines may come from unrelated asterisks. */
    private static final int LONGEST_EMPHASIS = 4;

    private static final Pattern LIST_MARKER = Pattern.compile("(?:> )*+ *+(?:[-*+]|\\d{1,9}[.)]) ");

    private final String source;
    private final List<Paragraph> lines;
    private final @Nullable Block[] blocks;
    private final Matcher listMarker;

    /** The lines that continue the previous one. */
    private final BitSet continuations = new BitSet();

    private final boolean isWrapped;

    MarkdownLines(Article article, Markdown markdown) {
        source = article.text();
        lines = article.paragraphs();
        blocks = new Block[lines.size()];
        listMarker = LIST_MARKER.matcher(source);
        findBlocks(markdown.blocks());
        boolean isMarkdown = markdown.inlines().stream().anyMatch(VisibleText::isLink)
                || markdown.blocks().stream().anyMatch(this::startsWithHash);
        BitSet softBreaks = isMarkdown ? softBreaks() : new BitSet();
        isWrapped = !softBreaks.isEmpty() && fillColumn(softBreaks);
        if (isWrapped) {
            continuations.or(softBreaks);
        }
        if (isMarkdown) {
            joinInlines(markdown.inlines());
        }
    }

    private void findBlocks(List<Block> all) {
        int next = 0;
        for (Paragraph line : lines) {
            while (next < all.size() && all.get(next).end() <= line.start()) {
                next++;
            }
            blocks[line.index()] = next < all.size() && all.get(next).start() < line.end() ? all.get(next) : null;
        }
    }

    private boolean startsWithHash(Block block) {
        return block.kind() == Block.Kind.HEADING && source.startsWith("#", block.start());
    }

    /** Returns the lines that follow another line of their paragraph without a hard break. */
    @SuppressWarnings("ReferenceEquality") // the lines of a block share it
    private BitSet softBreaks() {
        BitSet soft = new BitSet();
        for (int line = 1; line < blocks.length; line++) {
            int end = lines.get(line - 1).end();
            boolean isHard = source.startsWith("  ", end) || source.startsWith("\\", end - 1);
            if (is(line, Block.Kind.PARAGRAPH) && blocks[line] == blocks[line - 1] && !isHard && !isListItem(line)) {
                soft.set(line);
            }
        }
        return soft;
    }

    /** Tests whether most lines end because the next word would not fit, many of them in mid-sentence. */
    private boolean fillColumn(BitSet softBreaks) {
        int[] lengths =
                softBreaks.stream().map(line -> lines.get(line - 1).length()).toArray();
        Arrays.sort(lengths);
        int width = lengths[lengths.length * 2 / 3];
        long full = softBreaks.stream()
                .filter(line -> lines.get(line - 1).length() + 1 + firstWordLength(line) >= width)
                .count();
        long inSentence = softBreaks.stream()
                .filter(line -> Chars.isLower(source.charAt(lines.get(line).start())))
                .count();
        return width >= NARROWEST
                && width <= WIDEST
                && 5 * full >= 4L * lengths.length
                && 4 * inSentence >= lengths.length;
    }

    private int firstWordLength(int line) {
        Paragraph own = lines.get(line);
        int end = Math.min(own.end(), own.start() + 2);
        while (end < own.end() && source.charAt(end) != ' ') {
            end++;
        }
        return end - own.start();
    }

    /** Joins the lines of each link, so that none is removed by halves. */
    private void joinInlines(List<Inline> inlines) {
        for (Inline inline : inlines) {
            int first = lineAt(inline.start());
            int last = lineAt(inline.end() - 1);
            if (first < last && (VisibleText.isLink(inline) || last - first < LONGEST_EMPHASIS)) {
                continuations.set(first + 1, last + 1);
            }
        }
    }

    /** Returns the line that contains an offset, or else the next one, or else the last. */
    int lineAt(int offset) {
        return Math.min(lines.size() - 1, Search.first(lines, line -> line.end() > offset));
    }

    /** Returns a line's block, or null for a line that has only container markers. */
    @Nullable
    Block block(int line) {
        return blocks[line];
    }

    boolean is(int line, Block.Kind kind) {
        Block block = blocks[line];
        return block != null && block.kind() == kind;
    }

    /** Returns the line after the last one of a line's block. */
    @SuppressWarnings("ReferenceEquality") // the lines of a block share it
    int endOfBlock(int line) {
        int end = line + 1;
        while (end < blocks.length && blocks[end] != null && blocks[end] == blocks[line]) {
            end++;
        }
        return end;
    }

    /** Returns the first line after this one that the syntax does not join to it. */
    int endOfParagraph(int line) {
        return continuations.nextClearBit(line + 1);
    }

    boolean isListItem(int line) {
        return listMarker.region(lines.get(line).start(), lines.get(line).end()).lookingAt();
    }

    /** Returns the offset after a line's list marker, or the line's start if it has none. */
    int endOfListMarker(int line) {
        return isListItem(line) ? listMarker.end() : lines.get(line).start();
    }

    /** Returns whether the article is Markdown that is wrapped at a fixed width. Its syntax then shows every paragraph. */
    boolean isWrapped() {
        return isWrapped;
    }
}
