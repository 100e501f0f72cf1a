package org.parasift.cli.command.tokenizing;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.text.Paragraph;
import org.parasift.token.TokenCursor;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;

/** Iterates over the tokens of a paragraph, in which a label of fastText is one token. Not thread-safe. */
final class ParagraphTokens {
    private static final String PREFIX = "__label__";

    /** Matches a label after whitespace or a comma. Starting with the literal lets the search skip ahead. */
    private static final Pattern LABEL = Pattern.compile(PREFIX + "(?<![^\\s,]" + PREFIX + ")[^\\s,]++");

    private final TokenCursor cursor = Tokenizer.standard().cursor();
    private final Matcher label = LABEL.matcher("");
    private String text = "";
    private boolean mayHaveLabels;
    private int paragraphEnd;
    private boolean isLabelAhead;
    private boolean isLabel;

    /** Sets the text, to which all offsets refer. */
    void open(String newText) {
        text = newText;
        mayHaveLabels = text.contains(PREFIX);
        label.reset(mayHaveLabels ? text : "");
    }

    /** Moves before the first token of a paragraph. */
    void over(Paragraph paragraph) {
        paragraphEnd = paragraph.end();
        if (mayHaveLabels) {
            label.region(paragraph.start(), paragraphEnd);
        }
        continueAt(paragraph.start());
    }

    /** Advances to the next token, and returns false if there is none. */
    boolean next() {
        if (isLabel) {
            continueAt(label.end());
        }
        if (cursor.next()) {
            return true;
        }
        isLabel = isLabelAhead;
        return isLabel;
    }

    private void continueAt(int start) {
        isLabel = false;
        isLabelAhead = mayHaveLabels && label.find();
        cursor.over(text, start, isLabelAhead ? label.start() : paragraphEnd);
    }

    int start() {
        return isLabel ? label.start() : cursor.start();
    }

    int end() {
        return isLabel ? label.end() : cursor.end();
    }

    TokenKind kind() {
        return isLabel ? TokenKind.WORD : cursor.kind();
    }

    /** Returns the token normalized and in lower case. A label keeps its case and punctuation. */
    String folded() {
        return isLabel ? written() : cursor.text();
    }

    /** Returns the token as it appears in the text. */
    String written() {
        return text.substring(start(), end());
    }

    /** Appends {@link #folded} or {@link #written} if the token is plain, and returns whether it is. */
    boolean appendIfPlain(OutputBuffer out, boolean folded) {
        return out.appendIfPlain(text, start(), end(), folded);
    }
}
