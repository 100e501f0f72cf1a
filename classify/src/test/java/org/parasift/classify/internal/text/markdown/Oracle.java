package org.parasift.classify.internal.text.markdown;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.Code;
import org.commonmark.node.Delimited;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.LinkReferenceDefinition;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.SourceSpan;
import org.commonmark.node.Text;
import org.commonmark.node.ThematicBreak;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import org.parasift.classify.internal.text.markdown.Block.Kind;

/** Writes the {@link Outline} of a text as commonmark-java reads it. */
final class Oracle {
    private static final Parser PARSER = Parser.builder()
            .extensions(List.of(TablesExtension.create()))
            .includeSourceSpans(IncludeSourceSpans.BLOCKS)
            .build();

    /** Texts on which commonmark-java departs from the specifications. {@code spec/markdown.txt} has a case for each. */
    private static final Pattern ORACLE_FAULTS = Pattern.compile("""
              ^[^|\\r\\n]++ \\R [>\\h]*+ (?=.*\\|) \\|? \\h*+ :?-++:? \\h*+ \\|? \\h*+ $  # a header without a bar
            | \\|\\h++ \\R [>\\h]*+ [-:|][-:|\\h]*+ $          # whitespace after the header's last bar
            | \\|.* \\R [>\\h]*? (?:\\t|\\h{4}) [-:|\\h]++ $   # an indented delimiter row
            | \\]: [>\\s]* \\S++ \\h++ \\[                     # a bracket after a definition's destination
            """, Pattern.COMMENTS | Pattern.MULTILINE);

    private static final Pattern BLOCK_START = Pattern.compile(">|```|~~~|(?:[-+*]|#+|\\d+[.)])[ \\t]");

    private final String text;
    private final Outline outline = new Outline();
    private int lists;
    private boolean comparable = true;

    private Oracle(String text) {
        this.text = text;
    }

    /** Returns nothing if the text meets a fault of the oracle, or has indented code, HTML or excess table cells. */
    static Optional<String> outline(String text) {
        if (ORACLE_FAULTS.matcher(text).find()) {
            return Optional.empty();
        }
        Oracle oracle = new Oracle(text);
        oracle.addBlock(PARSER.parse(text), 0, -1);
        return oracle.comparable ? Optional.of(oracle.outline.toString()) : Optional.empty();
    }

    private void addBlock(Node node, int quoteDepth, int list) {
        switch (node) {
            case Paragraph _ -> outline.add(Kind.PARAGRAPH, 0, quoteDepth, list, content(node));
            case Heading heading -> outline.add(Kind.HEADING, heading.getLevel(), quoteDepth, list, content(node));
            case ThematicBreak _ -> outline.add(Kind.THEMATIC_BREAK, 0, quoteDepth, list, "");
            case FencedCodeBlock code -> outline.add(Kind.CODE, 0, quoteDepth, list, code.getLiteral());
            case TableBlock _ -> {
                comparable &= isRegular(node);
                outline.add(Kind.TABLE, 0, quoteDepth, list, content(node));
            }
            case LinkReferenceDefinition _ -> outline.add(Kind.DEFINITION, 0, quoteDepth, list, "");
            case IndentedCodeBlock _, HtmlBlock _ -> comparable = false;
            default -> {
                int innerList = node instanceof ListBlock ? lists++ : list;
                for (Node child : children(node)) {
                    addBlock(child, node instanceof BlockQuote ? quoteDepth + 1 : quoteDepth, innerList);
                }
            }
        }
    }

    private String content(Node parent) {
        StringBuilder content = new StringBuilder();
        children(parent).forEach(child -> content.append(inline(child)));
        return content.toString();
    }

    private String inline(Node node) {
        if (node instanceof Text literal) {
            return literal.getLiteral();
        } else if (node instanceof SoftLineBreak || node instanceof HardLineBreak) {
            return "\n";
        } else if (node instanceof Code code) {
            return Outline.opening(Inline.Kind.CODE, "") + code.getLiteral() + "»";
        } else if (node instanceof Delimited) {
            return Outline.opening(Inline.Kind.EMPHASIS, "") + content(node) + "»";
        } else if (node instanceof Link link) {
            return Outline.opening(Inline.Kind.LINK, link.getDestination()) + content(node) + "»";
        } else if (node instanceof Image image) {
            return Outline.opening(Inline.Kind.IMAGE, image.getDestination()) + content(node) + "»";
        } else if (node instanceof TableCell) {
            return content(node) + "|";
        } else if (node instanceof HtmlInline
                || (node instanceof TableRow && cells(node, 0) > children(node).size())) {
            comparable = false;
        }
        return content(node);
    }

    /** Returns false for more faults: a delimiter row wider than the header, a lazy row, a row that starts a block. */
    private boolean isRegular(Node table) {
        List<SourceSpan> lines = table.getSourceSpans();
        int column = lines.get(1).getColumnIndex();
        return cells(table, 1)
                        == children(table.getFirstChild().getFirstChild()).size()
                && lines.stream().skip(2).allMatch(row -> row.getColumnIndex() >= column)
                && lines.stream()
                        .skip(1)
                        .noneMatch(row -> BLOCK_START.matcher(source(row)).lookingAt());
    }

    /** Counts the cells in the source of one line of a node. */
    private int cells(Node node, int line) {
        return source(node.getSourceSpans().get(line)).replaceFirst("^\\|", "").split("(?<!\\\\)\\|").length;
    }

    private String source(SourceSpan span) {
        return text.substring(span.getInputIndex(), span.getInputIndex() + span.getLength())
                .trim();
    }

    private static List<Node> children(Node parent) {
        List<Node> children = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            children.add(child);
        }
        return children;
    }
}
