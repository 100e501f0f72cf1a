package org.parasift.classify.internal.parts.layout;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import org.parasift.classify.internal.text.markdown.Block;
import org.parasift.classify.internal.text.markdown.Inline;
import org.parasift.classify.internal.text.markdown.Markdown;
import org.parasift.classify.internal.text.units.Search;
import org.parasift.features.internal.text.Chars;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Answers what a reader of the rendered Markdown sees in a range of an article. Plain text is its own rendering. */
final class VisibleText {
    /** A link to one of these enlarges a picture, and its text is a caption. */
    private static final Pattern PICTURE_FILE = Pattern.compile("(?i)\\.(?:jpe?g|png|gif|webp|avif)(?:[?#]|$)");

    private final Article article;
    private final String source;
    private final char[] chars;
    private final Markdown markdown;

    /** The characters of links and images, including their syntax. */
    private final BitSet linked = new BitSet();

    /** The characters of their targets. */
    private final BitSet targets = new BitSet();

    /** The last result of a search for syntax, and where that search began. This keeps a pass over all lines linear. */
    private int nextSyntax;

    private int searchedFrom = Integer.MAX_VALUE;

    /** Reads an article, given the characters of its text. */
    VisibleText(Article article, char[] chars, Markdown markdown) {
        this.chars = chars;
        this.article = article;
        this.source = article.text();
        this.markdown = markdown;
        int linkedEnd = 0;
        for (Inline inline : markdown.inlines()) {
            if (isLink(inline)) {
                targets.set(inline.contentEnd(), inline.end());
                // A heading often links to itself.
                if (!inline.destination().startsWith("#") || !isInHeading(inline)) {
                    linked.set(Math.min(inline.end(), Math.max(linkedEnd, inline.start())), inline.end());
                    linkedEnd = Math.max(linkedEnd, inline.end());
                }
            }
        }
    }

    static boolean isLink(Inline inline) {
        return inline.kind() == Inline.Kind.LINK || inline.kind() == Inline.Kind.IMAGE;
    }

    private boolean isInHeading(Inline inline) {
        List<Block> blocks = markdown.blocks();
        int block = Search.first(blocks, candidate -> candidate.end() > inline.start());
        return block < blocks.size() && blocks.get(block).kind() == Block.Kind.HEADING;
    }

    /** Returns the visible text of some consecutive lines, with a space for each line break outside a link's target. */
    MappedText of(int firstLine, int endLine) {
        Paragraph first = article.paragraphs().get(firstLine);
        if (endLine == firstLine + 1 && !hasSyntax(first)) {
            return verbatim(first);
        }
        MappedText.Builder visible = new MappedText.Builder();
        for (Paragraph line : article.paragraphs().subList(firstLine, endLine)) {
            boolean atBreak = line.index() > firstLine && !targets.get(line.start() - 1);
            if (atBreak) {
                visible.separate(line.start());
            }
            for (int at = isPointer(line) ? line.start() : firstVisible(line); at < line.end(); at++) {
                char c = source.charAt(at);
                if (markdown.isSyntax(at) ? c == '>' && isPointer(line) : !(atBreak && Chars.isSpace(c))) {
                    visible.append(c, at);
                    atBreak = false;
                }
            }
        }
        return visible.build();
    }

    /** Returns a line with any syntax that it has. */
    MappedText verbatim(Paragraph line) {
        return MappedText.copyOf(source, chars, line.start(), line.end());
    }

    private boolean hasSyntax(Paragraph line) {
        if (line.start() < searchedFrom || (nextSyntax >= 0 && line.start() > nextSyntax)) {
            searchedFrom = line.start();
            nextSyntax = markdown.nextSyntax(searchedFrom);
        }
        return nextSyntax >= 0 && nextSyntax < line.end();
    }

    private int firstVisible(Paragraph line) {
        return markdown.nextVisible(line.start());
    }

    /** Plain text uses {@code >>} as an arrow far more often than Markdown nests quotations without a space. */
    private boolean isPointer(Paragraph line) {
        return source.startsWith(">>", line.start());
    }

    /** Returns whether a line starts with the marker of a block quote. */
    boolean isQuoted(Paragraph line) {
        return line.length() > 0
                && source.charAt(line.start()) == '>'
                && markdown.isSyntax(line.start())
                && !isPointer(line);
    }

    /** Returns whether one link covers these lines, and holds a picture and at least two blocks of text. */
    boolean isCard(List<Paragraph> lines) {
        if (lines.size() < 3) {
            return false;
        }
        List<Inline> inlines = markdown.inlines();
        int start = lines.getFirst().start();
        int lastLineStart = lines.getLast().start();
        int first = Search.first(inlines, inline -> inline.start() >= start);
        if (first == inlines.size()) {
            return false;
        }
        Inline link = inlines.get(first);
        if (link.kind() != Inline.Kind.LINK || link.start() >= lines.getFirst().end() || link.end() <= lastLineStart) {
            return false;
        }
        int end = Search.first(inlines, inline -> inline.start() >= link.end());
        return inlines.subList(first, end).stream().anyMatch(inline -> inline.kind() == Inline.Kind.IMAGE)
                && !PICTURE_FILE.matcher(link.destination()).find()
                && blocksOfText(lines) >= 2;
    }

    /** Counts the runs of visible lines between blank lines and hard breaks. */
    private int blocksOfText(List<Paragraph> lines) {
        int blocks = 0;
        boolean isInText = false;
        int block = lines.getFirst().block();
        for (Paragraph line : lines) {
            boolean isVisible = firstVisible(line) < line.end();
            blocks += isVisible && (!isInText || line.block() != block) ? 1 : 0;
            isInText = isVisible && source.charAt(line.end() - 1) != '\\';
            block = line.block();
        }
        return blocks;
    }

    /** Returns whether the article has a link or an image. */
    boolean hasLinks() {
        return !targets.isEmpty();
    }

    /** Returns whether a range of the source has a link or an image, and no words outside them but a list marker. */
    boolean isOnlyLinks(int start, int end) {
        if (start >= linked.length()) {
            return false;
        }
        boolean found = false;
        for (int at = start; at < end; at++) {
            char c = source.charAt(at);
            if (linked.get(at)) {
                found = true;
            } else if ((Chars.isLetter(c) || (found && Chars.isDigit(c))) && !markdown.isSyntax(at)) {
                return false;
            }
        }
        return found;
    }
}
