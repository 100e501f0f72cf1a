package org.parasift.classify.internal.text.markdown;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The link reference definitions of a text. A lenient reader accepts a destination that is wrapped at a hyphen. */
final class Definitions {
    private static final int MAX_LABEL = 999;
    private static final Pattern WHITESPACE = Pattern.compile("[ \\t\\r\\n]+");

    private record Definition(String destination, int block) {}

    private final Source source;
    private final Map<String, Definition> byLabel = new HashMap<>();

    Definitions(Source source) {
        this.source = source;
    }

    /** Reads a definition that will be the block with index {@code block}. Returns the end of its last line, or -1. */
    int read(int start, int end, int block) {
        int labelEnd = labelEnd(start, end);
        if (labelEnd < 0 || !source.has(labelEnd, end, ':')) {
            return -1;
        }
        int destination = source.skipWhitespace(labelEnd + 1, end);
        int destinationEnd = Targets.destinationEnd(source, destination, end);
        if (destinationEnd <= destination) {
            return -1;
        }
        if (source.lenient) {
            if (!Addresses.isPossible(source, destination, destinationEnd)) {
                return -1;
            }
            destinationEnd = wrappedEnd(destinationEnd, end);
        }
        int lineEnd = endAfterDestination(destinationEnd, end);
        String label = normalize(start, labelEnd);
        if (lineEnd < 0 || label.isEmpty()) {
            return -1;
        }
        byLabel.putIfAbsent(label, new Definition(Targets.destination(source, destination, destinationEnd), block));
        return lineEnd;
    }

    private int wrappedEnd(int firstLineEnd, int end) {
        int at = firstLineEnd;
        while (at < end && source.chars[at - 1] == '-' && Characters.isLineBreak(source.chars[at])) {
            int next = source.skipWhitespace(at, end);
            int nextEnd = Targets.destinationEnd(source, next, end);
            if (nextEnd <= next || "[<".indexOf(source.chars[next]) >= 0 || endAfterDestination(nextEnd, end) < 0) {
                break;
            }
            at = nextEnd;
        }
        return at;
    }

    /** Returns the end of the line that the title or else the destination ends, or -1 if text follows both. */
    private int endAfterDestination(int destinationEnd, int end) {
        int title = source.skipWhitespace(destinationEnd, end);
        int titleEnd = title > destinationEnd ? Targets.titleEnd(source, title, end) : -1;
        int lineEnd = titleEnd < 0 ? -1 : endOfBlankRest(titleEnd, end);
        return lineEnd >= 0 ? lineEnd : endOfBlankRest(destinationEnd, end);
    }

    private int endOfBlankRest(int from, int end) {
        int at = source.skipSpaces(from, end);
        return at == end || Characters.isLineBreak(source.chars[at]) ? at : -1;
    }

    /** Resolves a full, collapsed or shortcut reference whose text is in the brackets at the given offsets. */
    @Nullable
    Target resolve(int open, int close, int end) {
        if (byLabel.isEmpty()) {
            return null;
        }
        int after = close + 1;
        int labelEnd = labelEnd(after, end);
        Definition definition;
        if (labelEnd > after + 2) {
            definition = byLabel.get(normalize(after, labelEnd));
        } else {
            definition = labelEnd(open, after) == after ? byLabel.get(normalize(open, after)) : null;
        }
        return definition == null
                ? null
                : new Target(Math.max(after, labelEnd), definition.destination(), definition.block());
    }

    /** Returns the offset after the closing bracket of the label at {@code start}, or -1. */
    private int labelEnd(int start, int end) {
        int limit = start + Math.min(end - start, MAX_LABEL + 2);
        return source.has(start, end, '[') ? Targets.delimitedEnd(source, start, limit, ']', true) : -1;
    }

    private String normalize(int start, int end) {
        String label = new String(source.chars, start + 1, end - start - 2);
        // Both conversions together approximate case folding, under which the capital sharp s equals SS.
        return WHITESPACE
                .matcher(label)
                .replaceAll(" ")
                .trim()
                .toLowerCase(Locale.ROOT)
                .toUpperCase(Locale.ROOT);
    }
}
