package org.parasift.train.io;

import java.util.Arrays;

/**
 * Cuts rows into values. Between commas, semicolons and bars a value that begins with a quotation mark ends with one, as in
 * RFC 4180, and {@code \"} within it counts as {@code ""} once a table has it. Between tabs most tables have no quotes, so
 * they count there only if the value is quoted to the letter and couldn't be read without.
 *
 * <pre>
 * a,"b, ""c""",d   =>   a | b, "c" | d          a␉"We go," he said.␉d   =>   a | "We go," he said. | d
 * </pre>
 */
final class RowSplitter {
    /** How far a quoted value may go on between tabs; what is longer began with a quotation mark of its own. */
    private static final int LONGEST_IN_TABS = 1 << 20;

    /** How long the name of a column with line breaks may be. */
    private static final int LONGEST_NAME = 200;

    /** What is wrong with a row whose last value is never closed. */
    static final String NEVER_ENDS = "a quoted value that never ends";

    private static final int MORE = -1;
    private static final int NOT_QUOTED = -2;

    /** How quotation marks are taken that are not as in RFC 4180. */
    enum Quotes {
        /** They are an error. */
        STRICT,
        /** One within a quoted value that no separator follows is part of it. */
        STRAY,
        /** A value that is not quoted to the letter, or goes over several lines, is not quoted. */
        LITERAL,
        /** The same for names in a header, which may have line breaks in cells of a spreadsheet. */
        NAMES
    }

    private final byte separator;
    private int[] from = new int[16];
    private int[] to = new int[16];
    private byte[] how = new byte[16];
    private int count;
    private int end;
    private int next;
    private boolean severalLines;
    private int columns;
    private boolean allQuoted = true; // until the header has shown it
    private boolean commasQuoted;
    private boolean backslash;
    private boolean doubled;
    private String wrong = "";

    private static final byte PLAIN = 0;
    private static final byte QUOTED = 1;
    private static final byte ESCAPED = 2;

    /** For rows with this char between values; 0 if there is one value a row. */
    RowSplitter(char separator) {
        this.separator = (byte) separator;
    }

    /** What the header has shown: how many columns there are, and whether their names are quoted. */
    void headerSeen() {
        columns = count;
        allQuoted = count > 0 && how[0] != PLAIN;
    }

    /** Whether values with a comma are quoted between tabs too, as Excel does. */
    void commasQuoted(boolean quoted) {
        commasQuoted = quoted;
    }

    /** Whether {@code \"} is a quotation mark. */
    void backslash(boolean escapes) {
        backslash = escapes;
    }

    boolean backslash() {
        return backslash;
    }

    /** How many values the row has. */
    int count() {
        return count;
    }

    /** How many values end before an index. */
    int countUpTo(long index) {
        int whole = 0;
        while (whole < count && to[whole] < index) {
            whole++;
        }
        return whole;
    }

    /** Where the row ends, without its line end. */
    int end() {
        return end;
    }

    /** Whether a value goes over several lines. */
    boolean hasSeveralLines() {
        return severalLines;
    }

    /** Where the next row begins. */
    int next() {
        return next;
    }

    /** What is wrong with the quotes of the row; empty if nothing. */
    String wrong() {
        return wrong;
    }

    /** Whether a value is in quotes. */
    boolean isQuoted(int index) {
        return how[index] != PLAIN;
    }

    /** Whether a value has nothing but blanks. */
    boolean isBlank(byte[] bytes, int index) {
        for (int i = from[index]; i < to[index]; i++) {
            if (bytes[i] != ' ' && bytes[i] != '\t') {
                return false;
            }
        }
        return true;
    }

    /**
     * Cuts the row that begins at an index.
     *
     * @param ended whether nothing follows the limit
     * @return false if the row goes on behind the limit
     */
    boolean split(byte[] bytes, int start, int limit, boolean ended, Quotes quotes) {
        count = 0;
        wrong = "";
        severalLines = false;
        int at = start;
        while (true) {
            int open = openingQuote(bytes, at, limit);
            int close = open < 0 ? NOT_QUOTED : closingQuote(bytes, open, limit, ended, quotes);
            if (close == MORE) {
                return false;
            }
            if (!wrong.isEmpty()) {
                end = limit;
                next = limit;
                return true;
            }
            if (close >= 0) {
                add(open + 1, close, doubled ? ESCAPED : QUOTED);
                at = afterBlanks(bytes, close + 1, limit);
            } else {
                int begin = at;
                while (at < limit && !ends(bytes[at])) {
                    at++;
                }
                add(begin, at, PLAIN);
            }
            end = at;
            if (at >= limit) {
                next = limit;
                return ended;
            }
            if (bytes[at] == separator && separator != 0) {
                at++;
                continue;
            }
            boolean isReturn = bytes[at] == '\r';
            next = at + 1;
            if (isReturn && next == limit && !ended) {
                return false;
            }
            next += isReturn && next < limit && bytes[next] == '\n' ? 1 : 0;
            return true;
        }
    }

    private void add(int begin, int end, byte kind) {
        if (count == from.length) {
            from = Arrays.copyOf(from, 2 * count);
            to = Arrays.copyOf(to, 2 * count);
            how = Arrays.copyOf(how, 2 * count);
        }
        from[count] = begin;
        to[count] = end;
        how[count++] = kind;
    }

    private boolean ends(byte b) {
        return b == '\n' || b == '\r' || (b == separator && separator != 0);
    }

    /** Where the quotation mark stands that begins the value; -1 if none does. */
    private int openingQuote(byte[] bytes, int at, int limit) {
        int first = separator == '\t' ? at : afterBlanks(bytes, at, limit);
        return first < limit && bytes[first] == '"' ? first : -1;
    }

    private static int afterBlanks(byte[] bytes, int at, int limit) {
        int after = at;
        while (after < limit && bytes[after] == ' ') {
            after++;
        }
        return after;
    }

    /** Where the quotation mark stands that ends the value; {@link #MORE} or {@link #NOT_QUOTED}. */
    private int closingQuote(byte[] bytes, int open, int limit, boolean ended, Quotes quotes) {
        boolean tabs = separator == '\t';
        boolean lines = false;
        boolean stray = false;
        doubled = false;
        int i = open + 1;
        while (true) {
            while (i < limit && bytes[i] != '"' && (bytes[i] != '\\' || !backslash)) {
                lines |= bytes[i] == '\n' || bytes[i] == '\r';
                i++;
            }
            if (lines && (stray || quotes == Quotes.LITERAL || (quotes == Quotes.NAMES && i - open > LONGEST_NAME))) {
                return NOT_QUOTED;
            }
            if (tabs && i - open > LONGEST_IN_TABS) {
                return NOT_QUOTED;
            }
            if (i + 1 >= limit && !ended) {
                return MORE;
            }
            if (i >= limit) {
                wrong = !tabs && quotes == Quotes.STRICT ? NEVER_ENDS : "";
                return NOT_QUOTED;
            }
            if (bytes[i] == '\\') {
                doubled = true;
                i += 2;
                continue;
            }
            if (i + 1 < limit && bytes[i + 1] == '"') {
                doubled = true;
                i += 2;
                continue;
            }
            int after = afterBlanks(bytes, i + 1, limit);
            if (after == limit && !ended) {
                return MORE;
            }
            if (after == limit || ends(bytes[after])) {
                if (tabs && !isQuotedInTabs(bytes, open, i, after, limit)) {
                    return NOT_QUOTED;
                }
                severalLines |= lines;
                return i;
            }
            if (bytes[i - 1] == '\\' && i - 1 > open && (!tabs || (allQuoted && columns > 0))) {
                backslash = true; // from here on: \" with text behind it can be nothing else
                doubled = true;
                i++;
            } else if (tabs || quotes == Quotes.LITERAL || quotes == Quotes.NAMES) {
                return NOT_QUOTED;
            } else if (quotes == Quotes.STRAY) {
                stray = true;
                i++;
            } else {
                wrong = "text after a closing quote";
                return NOT_QUOTED;
            }
        }
    }

    /**
     * Whether quotation marks around a value between tabs are no part of it: because the header has them too, or because the
     * value holds what had to be quoted. Line ends don't prove that where every line for itself has all columns.
     */
    private boolean isQuotedInTabs(byte[] bytes, int open, int close, int after, int limit) {
        if (allQuoted) {
            return true;
        }
        int cells = count + 1;
        boolean lines = false;
        boolean tabs = false;
        boolean commas = false;
        for (int i = open; i < limit && (i < after || (bytes[i] != '\n' && bytes[i] != '\r')); i++) {
            tabs |= i < close && bytes[i] == '\t';
            commas |= i < close && bytes[i] == ',';
            if (bytes[i] == '\t') {
                cells++;
            } else if (bytes[i] == '\n' || (bytes[i] == '\r' && bytes[i + 1] != '\n')) {
                if (cells != columns) {
                    return true;
                }
                lines = true;
                cells = 1;
            }
        }
        return lines ? cells != columns || columns < 2 : tabs || doubled || (commas && commasQuoted);
    }

    /** A value as text; what stands for a quotation mark in it is one. */
    String value(byte[] bytes, int index, TextDecoder decoder, long offset) {
        String value = decoder.decode(bytes, from[index], to[index], offset + from[index]);
        if (how[index] != ESCAPED) {
            return value;
        }
        StringBuilder text = new StringBuilder(value.length());
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            char following = i + 1 < value.length() ? value.charAt(i + 1) : 0;
            boolean escapes = (c == '"' && following == '"')
                    || (backslash && c == '\\' && (following == '"' || following == '\\'));
            text.append(escapes ? following : c);
            i += escapes ? 1 : 0;
        }
        return text.toString();
    }
}
