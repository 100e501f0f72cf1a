package org.parasift.classify.internal.text.markdown;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.markdown.Block.Kind;

/** The first pass: divides the lines into leaf blocks, and hides the syntax of blocks and containers. */
final class BlockReader {
    private final Source source;
    private final Definitions definitions;
    private final Line line;
    private final Containers containers;
    private final List<Block> blocks = new ArrayList<>();

    /** The kind of the leaf that the next line may continue: a paragraph, a table or code. */
    private @Nullable Kind leaf;

    private int leafStart;
    private int leafEnd;
    private int lastLineStart;
    private int previousLineEnd;
    private @Nullable Fence fence;

    private BlockReader(Source source, Definitions definitions) {
        this.source = source;
        this.definitions = definitions;
        this.line = new Line(source);
        this.containers = new Containers(source, line);
    }

    /** Returns the leaf blocks, and adds the link reference definitions among them to {@code definitions}. */
    static List<Block> read(Source source, Definitions definitions) {
        return new BlockReader(source, definitions).readLines();
    }

    private List<Block> readLines() {
        int at = source.text.startsWith("\uFEFF") ? 1 : 0;
        int frontMatterEnd = FrontMatter.end(source, at);
        if (frontMatterEnd >= 0) {
            source.hide(at, frontMatterEnd);
            add(Kind.FRONT_MATTER, at, frontMatterEnd, 0);
            at = source.nextLine(frontMatterEnd);
        }
        while (at < source.chars.length) {
            line.moveTo(at);
            readLine();
            at = source.nextLine(line.end());
        }
        closeLeaf();
        return blocks;
    }

    private void readLine() {
        boolean continued = containers.match(leaf == Kind.PARAGRAPH || leaf == Kind.CODE);
        if (fence != null) {
            if (continued) {
                continueCode(fence);
                return;
            }
            closeLeaf();
        }
        while (!line.isBlank() && !(leaf == Kind.PARAGRAPH && line.isDeeplyIndented())) {
            boolean interrupts = continued && leaf == Kind.PARAGRAPH;
            if ((interrupts && readUnderline()) || readLeafStart()) {
                return;
            }
            if (!containers.startsHere(interrupts)) {
                if (interrupts && readDelimiterRow()) {
                    return;
                }
                break;
            }
            closeLeaf();
            containers.open();
        }
        if (line.isBlank()) {
            closeLeaf();
            containers.closeUnmatched();
        } else if (leaf == Kind.PARAGRAPH || (leaf == Kind.TABLE && continued && Tables.isRow(source, line))) {
            // only a paragraph continues without the markers of its containers      > one ␊ two
            extendLeaf();
        } else {
            openLeaf(Kind.PARAGRAPH);
        }
    }

    private void continueCode(Fence opening) {
        if (line.isBlank()) {
            return;
        }
        extendLeaf();
        if (opening.isClosedBy(source, line)) {
            hideLine();
            closeLeaf();
        }
    }

    private boolean readUnderline() {
        int level = Headings.underlineLevel(source, line);
        if (level == 0 || !takeDefinitions()) {
            return false;
        }
        hideLine();
        add(Kind.HEADING, leafStart, line.end(), level);
        leaf = null;
        return true;
    }

    /** Reads the line if it is an ATX heading, a thematic break or an opening fence. */
    private boolean readLeafStart() {
        int level = Headings.level(source, line.position(), line.end());
        if (level > 0) {
            Headings.hideMarks(source, line.position(), line.end(), level);
            addLine(Kind.HEADING, level);
            return true;
        }
        if (Headings.isThematicBreak(source, line)) {
            hideLine();
            addLine(Kind.THEMATIC_BREAK, 0);
            return true;
        }
        Fence opening = Fence.openedBy(source, line);
        if (opening != null) {
            hideLine();
            openLeaf(Kind.CODE);
            fence = opening;
        }
        return opening != null;
    }

    /** Turns the last line of the paragraph into the header of a table, if this line is its delimiter row. */
    private boolean readDelimiterRow() {
        if (!Tables.isDelimiterRow(source, line, lastLineStart, leafEnd) || !takeDefinitions()) {
            return false;
        }
        if (leafStart < lastLineStart) {
            add(Kind.PARAGRAPH, leafStart, previousLineEnd, 0);
        }
        leaf = Kind.TABLE;
        leafStart = lastLineStart;
        hideLine();
        extendLeaf();
        return true;
    }

    private void addLine(Kind kind, int level) {
        closeLeaf();
        containers.addChild();
        add(kind, line.position(), line.end(), level);
    }

    private void openLeaf(Kind kind) {
        closeLeaf();
        containers.addChild();
        leaf = kind;
        leafStart = line.position();
        extendLeaf();
    }

    private void extendLeaf() {
        previousLineEnd = leafEnd;
        lastLineStart = line.position();
        leafEnd = line.end();
    }

    private void closeLeaf() {
        Kind kind = leaf;
        if (kind != null && (kind != Kind.PARAGRAPH || takeDefinitions())) {
            add(kind, leafStart, leafEnd, 0);
        }
        leaf = null;
        fence = null;
    }

    /** Splits the definitions off the start of the open paragraph, and returns whether some of it remains. */
    private boolean takeDefinitions() {
        while (leafStart < leafEnd) {
            int end = definitions.read(leafStart, leafEnd, blocks.size());
            if (end < 0) {
                return true;
            }
            source.hide(leafStart, end);
            add(Kind.DEFINITION, leafStart, end, 0);
            leafStart = source.skipWhitespace(end, leafEnd);
        }
        leaf = null;
        return false;
    }

    private void hideLine() {
        source.hide(line.position(), line.end());
    }

    private void add(Kind kind, int start, int end, int level) {
        blocks.add(new Block(kind, start, end, level, containers.quoteDepth(), containers.list()));
    }
}
