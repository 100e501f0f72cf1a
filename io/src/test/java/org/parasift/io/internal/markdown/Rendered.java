package org.parasift.io.internal.markdown;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** What a parser reads in Markdown. */
final class Rendered {
    /** The nodes that the markup of a page can become. Raw HTML, images and link definitions are not among them. */
    static final List<String> ALLOWED = List.of(
            ("Document Paragraph Text HardLineBreak Heading BlockQuote BulletList OrderedList ListItem FencedCodeBlock"
                            + " Code Emphasis StrongEmphasis Link TableBlock TableHead TableBody TableRow TableCell")
                    .split(" ", -1));

    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();
    private static final Pattern WORD = Pattern.compile("[^\\p{IsWhite_Space}]+");

    private final StringBuilder text = new StringBuilder();
    final List<String> nodes = new ArrayList<>();
    final List<String> links = new ArrayList<>();

    Rendered(String markdown) {
        visit(PARSER.parse(markdown));
    }

    List<String> words() {
        return words(text);
    }

    static List<String> words(CharSequence text) {
        // A zero-width space alone is no word.
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(word -> !word.matches("\\p{Cf}+"))
                .toList();
    }

    private void visit(Node node) {
        nodes.add(node.getClass().getSimpleName());
        if (node instanceof Block || node instanceof TableCell || node instanceof HardLineBreak) {
            text.append('\n');
        }
        if (node instanceof Text words) {
            text.append(words.getLiteral());
        } else if (node instanceof Code code) {
            text.append(code.getLiteral());
        } else if (node instanceof FencedCodeBlock code) {
            text.append(code.getLiteral());
        } else if (node instanceof Link link) {
            links.add(link.getDestination());
        }
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            visit(child);
        }
    }
}
