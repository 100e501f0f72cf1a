package org.parasift.train.io;

import java.util.BitSet;

/**
 * Finds where a JSON object ends, over any number of lines and pieces, without parsing it. It gives up as soon as what
 * follows can't belong to the object, so that one that is cut off takes none of the others with it. One scanner is for one
 * object.
 */
final class JsonScanner {
    /** The object goes on behind the piece. */
    static final int MORE = -1;

    /** There is no object. */
    static final int BROKEN = -2;

    private static final int DEEPEST = 1000;

    private final BitSet arrays = new BitSet();
    private int depth;
    private byte before;
    private boolean inString;
    private boolean escaped;

    /** The index after the closing brace; {@link #MORE} or {@link #BROKEN}. */
    int end(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            byte b = bytes[i];
            if (inString) {
                if (b == '\n') {
                    return BROKEN; // a string has none
                }
                inString = escaped || b != '"';
                escaped = !escaped && b == '\\';
            } else if (b != ' ' && b != '\n' && b != '\r' && b != '\t') {
                if (!fits(b)) {
                    return BROKEN;
                }
                if (depth == 0) {
                    return i + 1;
                }
                before = b;
            }
        }
        return MORE;
    }

    private boolean fits(byte b) {
        if (b == '"') {
            inString = true;
        } else if (b == '{' || b == '[') {
            boolean begins =
                    depth == 0 ? b == '{' : before == ':' || (arrays.get(depth) && (before == '[' || before == ','));
            arrays.set(++depth, b == '[');
            return begins && depth < DEEPEST;
        } else if (b == '}' || b == ']') {
            boolean ends = depth > 0 && arrays.get(depth) == (b == ']');
            depth--;
            return ends;
        }
        return depth > 0;
    }
}
