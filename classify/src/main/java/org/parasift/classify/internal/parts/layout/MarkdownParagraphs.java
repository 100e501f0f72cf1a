package org.parasift.classify.internal.parts.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.internal.parts.layout.VisibleParagraph.Kind;
import org.parasift.classify.internal.text.markdown.Block;
import org.parasift.classify.internal.text.markdown.Inline;
import org.parasift.classify.internal.text.markdown.Markdown;
import org.parasift.classify.internal.text.units.SourceRange.Role;
import org.parasift.features.internal.text.Chars;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Sorts the lines of an article into paragraphs and lines that are only syntax. The latter depend on the paragraphs that need
 * them, so that what remains after cleaning is well-formed Markdown.
 */
final class MarkdownParagraphs {
    /** A longer line is a paragraph, even after a number sign or above a row of dashes. */
    private static final int LONGEST_HEADING = 300;

    /** A table with a longer row lays out a page. Its rows are judged separately. */
    private static final int LONGEST_ROW = 400;

    private final Article article;
    private final List<Paragraph> lines;
    private final Markdown markdown;
    private final MarkdownLines structure;
    private final VisibleText visible;
    private final List<VisibleParagraph> paragraphs = new ArrayList<>();
    private final UnscoredLines unscored = new UnscoredLines();

    MarkdownParagraphs(Article article, Markdown markdown, MarkdownLines structure, VisibleText visible) {
        this.article = article;
        this.lines = article.paragraphs();
        this.markdown = markdown;
        this.structure = structure;
        this.visible = visible;
        BitSet scraperFields = ScraperHeader.fields(article);
        for (int line = 0; line < lines.size(); ) {
            line = scraperFields.get(line) ? addFixed(line, line + 1, Role.SCRAPER_FIELD) : add(line);
        }
        addDefinitions();
    }

    /** Returns the paragraphs in text order. */
    List<VisibleParagraph> paragraphs() {
        return paragraphs;
    }

    UnscoredLines unscored() {
        return unscored;
    }

    /** Reads the paragraph or block that starts at a line, and returns the line after it. */
    private int add(int line) {
        Block block = structure.block(line);
        if (block == null) {
            return addText(line);
        }
        return switch (block.kind()) {
            case PARAGRAPH -> addText(line);
            case HEADING -> addHeading(line, block);
            case THEMATIC_BREAK -> addVerbatim(line);
            case CODE -> addCode(line);
            case TABLE -> addTable(line);
            case FRONT_MATTER -> addFixed(line, structure.endOfBlock(line), Role.FRONT_MATTER);
            case DEFINITION -> addFixed(line, line + 1, Role.ADDRESS);
        };
    }

    private int addText(int line) {
        Kind kind = visible.isQuoted(lines.get(line)) ? Kind.QUOTATION : Kind.TEXT;
        return addParagraph(line, structure.endOfParagraph(line), kind);
    }

    private int addParagraph(int first, int end, Kind kind) {
        MappedText text = visible.of(first, end);
        if (!text.text().isEmpty()) {
            paragraphs.add(new VisibleParagraph(lines.subList(first, end), text, kind));
        } else if (visible.isOnlyLinks(
                lines.get(first).start(), lines.get(end - 1).end())) {
            addFixed(first, end, Role.ADDRESS);
        } else if (kind == Kind.QUOTATION && !paragraphs.isEmpty() && end == first + 1) {
            // A bare > separates two quoted paragraphs.
            unscored.addDependent(lines.get(first), paragraphs.getLast().firstLine());
        } else {
            IntStream.range(first, end).forEach(this::addVerbatim);
        }
        return end;
    }

    /** Adds a line that has only syntax, which the model knows as a separator. */
    private int addVerbatim(int line) {
        Paragraph own = lines.get(line);
        paragraphs.add(new VisibleParagraph(List.of(own), visible.verbatim(own), Kind.TEXT));
        return line + 1;
    }

    private int addFixed(int first, int end, Role role) {
        lines.subList(first, end).forEach(line -> unscored.addFixed(line, role));
        return end;
    }

    /** Only the last line above an underline is a heading, because the others may be paragraphs of their own. */
    private int addHeading(int line, Block block) {
        Kind kind = block.level() == 1 ? Kind.TITLE : Kind.SUBHEADING;
        int end = structure.endOfParagraph(line);
        if (article.text().startsWith("#", block.start())) {
            return addParagraph(line, end, visible.of(line, end).text().length() <= LONGEST_HEADING ? kind : Kind.TEXT);
        }
        boolean isUnderlined = end < lines.size()
                && lines.get(end).start() < block.end()
                && lines.get(end).end() + 1 > block.end() - trailingSpaces(block);
        String text = isUnderlined ? visible.of(line, end).text() : "";
        boolean isHeading =
                !text.isEmpty() && text.length() <= LONGEST_HEADING && (kind == Kind.TITLE || !text.endsWith("."));
        return isHeading ? addParagraph(line, end + 1, kind) : addText(line);
    }

    private int trailingSpaces(Block block) {
        int end = block.end();
        while (end > block.start() && Chars.isSpace(article.text().charAt(end - 1))) {
            end--;
        }
        return block.end() - end;
    }

    /** A fence that is never closed is probably a separator, so it does not make the rest of the article one paragraph. */
    private int addCode(int line) {
        int end = structure.endOfBlock(line);
        boolean isClosed = end - line > 1 && visible.of(end - 1, end).text().isEmpty();
        MappedText code = visible.of(line, end);
        if (!isClosed) {
            for (int next = line; next < end; next++) {
                addParagraph(next, next + 1, Kind.TEXT);
            }
        } else if (code.text().isEmpty()) {
            addVerbatim(line);
            addDependents(line + 1, end, lines.get(line));
        } else if (!paragraphs.isEmpty() && paragraphs.getLast().text().endsWith(":")) {
            addDependents(line, end, paragraphs.getLast().firstLine());
        } else {
            paragraphs.add(new VisibleParagraph(lines.subList(line, end), code, Kind.CODE));
        }
        return end;
    }

    private void addDependents(int first, int end, Paragraph target) {
        lines.subList(first, end).forEach(line -> unscored.addDependent(line, target));
    }

    /** The specification continues a table to the next blank line, but a line without a bar is probably a paragraph. */
    private int addTable(int header) {
        int end = header;
        while (end < lines.size() && structure.is(end, Block.Kind.TABLE) && isRow(end, header)) {
            end++;
        }
        if (end - header < 2 || !visible.of(header + 1, header + 2).text().isEmpty()) {
            return addText(header);
        }
        if (IntStream.range(header, end)
                .allMatch(row -> visible.of(row, row + 1).text().length() <= LONGEST_ROW)) {
            return addParagraph(header, Math.max(end, structure.endOfParagraph(end - 1)), Kind.TABLE);
        }
        addParagraph(header, header + 2, Kind.TEXT);
        int row = header + 2;
        while (row < end) {
            addDependents(header, header + 2, lines.get(row));
            row = addText(row);
        }
        return row;
    }

    @SuppressWarnings("ReferenceEquality") // the lines of a block share it
    private boolean isRow(int line, int header) {
        return structure.block(line) == structure.block(header)
                && (line == header + 1 || article.text(line).indexOf('|') >= 0);
    }

    /** Keeps the definition of each reference link that is kept. */
    private void addDefinitions() {
        for (Inline link : markdown.inlines()) {
            if (link.definition() >= 0) {
                int first = structure.lineAt(
                        markdown.blocks().get(link.definition()).start());
                addDependents(first, structure.endOfBlock(first), lines.get(structure.lineAt(link.start())));
            }
        }
    }
}
