package org.parasift.classify.internal.text.markdown;

import org.jspecify.annotations.Nullable;

/** The opening fence of a code block: {@code length} backticks or tildes. */
record Fence(char marker, int length) {
    private static final int MIN_LENGTH = 3;
    private static final int MAX_INFO_WORDS = 3;

    /** Returns the fence that the line opens, or null. */
    static @Nullable Fence openedBy(Source source, Line line) {
        char marker = line.first();
        if ((marker != '`' && marker != '~') || line.isDeeplyIndented()) {
            return null;
        }
        int info = source.skipRun(line.position(), line.end(), marker);
        int length = info - line.position();
        if (length < MIN_LENGTH) {
            return null;
        }
        String infoString = source.text.substring(info, line.end()).strip();
        if ((marker == '`' && infoString.indexOf('`') >= 0) || (source.lenient && isProse(infoString))) {
            return null;
        }
        return new Fence(marker, length);
    }

    /** Tells an ornament or a sentence, as in {@code ~~~ The End ~~~}, from the name of a language. */
    private static boolean isProse(String info) {
        return info.chars().anyMatch(c -> c >= '~') || info.split(" +", MAX_INFO_WORDS + 1).length > MAX_INFO_WORDS;
    }

    boolean isClosedBy(Source source, Line line) {
        int runEnd = source.skipRun(line.position(), line.end(), marker);
        return runEnd - line.position() >= length
                && !line.isDeeplyIndented()
                && source.skipSpaces(runEnd, line.end()) == line.end();
    }
}
