package org.parasift.classify.internal.text.markdown;

import java.util.ArrayList;
import java.util.List;

/** Collects the delimiter runs of a block, and pairs them by the specification. */
final class Emphasis {
    /** Closers accept the same openers if they agree in marker, ability to open, and length modulo 3. */
    private static final int CLOSER_CLASSES = 2 * 2 * 3;

    private final Source source;
    private final List<Inline> inlines;
    private final List<DelimiterRun> runs = new ArrayList<>();

    Emphasis(Source source, List<Inline> inlines) {
        this.source = source;
        this.inlines = inlines;
    }

    /** Reads the run at {@code at} in the content from {@code start} to {@code end}, and returns the run's end. */
    int read(int at, int start, int end) {
        char[] chars = source.chars;
        int runEnd = source.skipRun(at, end, chars[at]);
        int before = at == start ? ' ' : Character.codePointBefore(chars, at, start);
        int after = runEnd == end ? ' ' : Character.codePointAt(chars, runEnd, end);
        runs.add(new DelimiterRun(chars[at], at, runEnd, before, after));
        return runEnd;
    }

    /** Pairs the runs at or after {@code offset} with each other, and forgets them. */
    void pairFrom(int offset) {
        int first = runs.size();
        while (first > 0 && runs.get(first - 1).start >= offset) {
            first--;
        }
        if (first == runs.size()) {
            return;
        }
        List<DelimiterRun> pending = runs.subList(first, runs.size());
        List<DelimiterRun> stack = new ArrayList<>();
        int[] floors = new int[CLOSER_CLASSES];
        for (DelimiterRun run : pending) {
            if (run.canClose) {
                close(run, stack, floors);
            }
            if (run.length() > 0) {
                stack.add(run);
            }
        }
        discard(stack);
        pending.clear();
    }

    /** Pairs a closer with openers on the stack. No opener for a class of closers is below that class's floor. */
    private void close(DelimiterRun closer, List<DelimiterRun> stack, int[] floors) {
        int closerClass = (closer.marker == '*' ? 6 : 0) + (closer.canOpen ? 3 : 0) + closer.originalLength % 3;
        while (closer.length() > 0) {
            int index = stack.size() - 1;
            while (index >= floors[closerClass] && !stack.get(index).opens(closer)) {
                index--;
            }
            if (index < floors[closerClass]) {
                floors[closerClass] = stack.size();
                return;
            }
            DelimiterRun opener = stack.get(index);
            discard(stack.subList(index + 1, stack.size()));
            inlines.add(opener.pairWith(closer, Math.min(2, Math.min(opener.length(), closer.length()))));
            if (opener.length() == 0) {
                stack.remove(index);
            }
            for (int i = 0; i < floors.length; i++) {
                floors[i] = Math.min(floors[i], stack.size());
            }
        }
    }

    private void discard(List<DelimiterRun> unpaired) {
        if (source.lenient) {
            LooseEmphasis.pair(source, unpaired, inlines);
        }
        unpaired.clear();
    }
}
