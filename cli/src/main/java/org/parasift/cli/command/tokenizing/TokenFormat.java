package org.parasift.cli.command.tokenizing;

import static org.parasift.cli.command.tokenizing.OutputBuffer.utf8;

import java.util.Arrays;
import java.util.function.Function;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.write.TableLines;
import org.parasift.token.TokenKind;

/**
 * Formats the tokens of one record, in order. Not thread-safe.
 *
 * <p>Most tokens are {@linkplain OutputBuffer#appendIfPlain plain}, and are copied without creating an object. The
 * others are quoted like any value of their format.
 */
sealed interface TokenFormat {
    /** Starts a paragraph. */
    void start(int paragraph, OutputBuffer out);

    /** Appends the current token. */
    void append(ParagraphTokens token, OutputBuffer out);

    /** Writes a line per paragraph, without the last line feed. */
    final class Lines implements TokenFormat {
        private boolean hasToken;

        @Override
        public void start(int paragraph, OutputBuffer out) {
            if (paragraph > 0) {
                out.appendAscii('\n');
            }
            hasToken = false;
        }

        @Override
        public void append(ParagraphTokens token, OutputBuffer out) {
            if (hasToken) {
                out.appendAscii(' ');
            }
            hasToken = true;
            if (!token.appendIfPlain(out, true)) {
                out.append(token.folded().strip()); // a zero-width joiner attaches an emoji to the space before it
            }
        }
    }

    /** Writes a row per token: id, paragraph, start, end, kind, token, text. */
    final class Rows implements TokenFormat {
        private static final byte[][] KINDS = perKind(TokenKind::name);

        private final TableLines table;
        private final char separator;
        private final byte[] id;
        private int paragraph;

        Rows(TableLines table, String id) {
            this.table = table;
            this.separator = table.separator();
            String row = row(table, id);
            this.id = utf8(row.substring(0, row.length() - 1) + separator);
        }

        @Override
        public void start(int newParagraph, OutputBuffer out) {
            paragraph = newParagraph;
        }

        @Override
        public void append(ParagraphTokens token, OutputBuffer out) {
            out.append(id).appendNumber(paragraph).appendAscii(separator);
            out.appendNumber(token.start()).appendAscii(separator);
            out.appendNumber(token.end()).appendAscii(separator);
            out.append(KINDS[token.kind().ordinal()]).appendAscii(separator);
            if (token.appendIfPlain(out, true)) {
                token.appendIfPlain(out.appendAscii(separator), false);
                out.appendAscii('\n');
            } else {
                out.append(row(table, token.folded(), token.written()));
            }
        }

        static String row(TableLines table, Object... values) {
            StringBuilder row = new StringBuilder();
            table.append(row, values);
            return row.toString();
        }
    }

    /** Writes the elements of a JSON array, an object per token. */
    final class Json implements TokenFormat {
        private static final byte[] END = utf8(", \"end\": ");
        private static final byte[][] KINDS = perKind(kind -> ", \"kind\": \"" + kind + "\", \"token\": \"");
        private static final byte[] TEXT = utf8("\", \"text\": \"");

        private byte[] opening = {};
        private boolean hasToken;

        @Override
        public void start(int paragraph, OutputBuffer out) {
            opening = utf8("{\"paragraph\": " + paragraph + ", \"start\": ");
        }

        @Override
        public void append(ParagraphTokens token, OutputBuffer out) {
            if (hasToken) {
                out.appendAscii(',').appendAscii(' ');
            }
            hasToken = true;
            out.append(opening).appendNumber(token.start()).append(END).appendNumber(token.end());
            out.append(KINDS[token.kind().ordinal()]);
            if (token.appendIfPlain(out, true)) {
                token.appendIfPlain(out.append(TEXT), false);
            } else {
                out.append(escape(token.folded())).append(TEXT).append(escape(token.written()));
            }
            out.appendAscii('"').appendAscii('}');
        }

        private static String escape(String value) {
            String quoted = JsonObject.quote(value);
            return quoted.substring(1, quoted.length() - 1);
        }
    }

    /** Encodes a text for each kind, by ordinal. */
    private static byte[][] perKind(Function<TokenKind, String> text) {
        return Arrays.stream(TokenKind.values())
                .map(kind -> utf8(text.apply(kind)))
                .toArray(byte[][]::new);
    }
}
