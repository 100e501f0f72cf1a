package org.parasift.cli.command.training;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.parasift.cli.common.Console;

/**
 * Lays out a summary on one screen. If there is too much, it omits the settings, shortens the table of labels, omits the
 * details and further examples, and at last moves warnings to standard error. Only a path or a command can make a line wider than {@link #WIDTH}.
 */
final class Screen {
    static final int LINES = 30;
    static final int WIDTH = 100;

    /** The columns that remain after the key of an entry. */
    static final int TEXT_WIDTH = 90;

    /** Details are omitted before the table has fewer labels than this. */
    private static final int SOME_LABELS = 6;

    private static final int FEWEST_LABELS = 3;

    /** What an entry is, which decides when it gives way. */
    private enum Kind {
        SETTING,
        DETAIL,
        FURTHER_EXAMPLE,
        WARNING,
        ESSENTIAL
    }

    private record Entry(Kind kind, String text, Supplier<List<String>> lines) {}

    private final List<Entry> entries = new ArrayList<>();
    private int labels = LINES;

    /** Adds an entry that always stays. */
    Screen add(String key, String text) {
        return add(key, List.of(text));
    }

    /** Adds an entry that always stays. Each of its texts starts a line, and without any there is no entry. */
    Screen add(String key, List<String> texts) {
        return add(Kind.ESSENTIAL, key, texts);
    }

    /** Adds an entry that the report has too. */
    Screen detail(String key, List<String> texts) {
        return add(Kind.DETAIL, key, texts);
    }

    /** Adds an entry that the manifest has too. */
    Screen setting(String key, String text) {
        return add(Kind.SETTING, key, List.of(text));
    }

    Screen warnings(List<String> warnings) {
        warnings.forEach(warning -> add(Kind.WARNING, "warning", List.of(warning)));
        return this;
    }

    /** Adds lines as they are, such as a command to copy. */
    Screen verbatim(String text) {
        return verbatim(Kind.ESSENTIAL, text);
    }

    /** Adds the lines of examples that can be omitted. */
    Screen furtherExamples(String text) {
        return verbatim(Kind.FURTHER_EXAMPLE, text);
    }

    private Screen verbatim(Kind kind, String text) {
        entries.add(new Entry(kind, text, () -> text.lines().toList()));
        return this;
    }

    /** Adds a table, whose lines depend on the number of labels that there is room for. */
    Screen table(IntFunction<List<String>> lines) {
        entries.add(new Entry(Kind.ESSENTIAL, "", () -> lines.apply(labels)));
        return this;
    }

    private Screen add(Kind kind, String key, List<String> texts) {
        List<String> lines = new ArrayList<>();
        for (String text : texts) {
            for (String line : TerminalText.wrap(text, TEXT_WIDTH)) {
                String start = lines.isEmpty() ? key : "";
                lines.add(start + " ".repeat(WIDTH - TEXT_WIDTH - start.length()) + line);
            }
        }
        entries.add(new Entry(kind, String.join(" ", texts), () -> lines));
        return this;
    }

    /**
     * Prints the screen as {@link Console#describe} does.
     *
     * @param following the number of lines that the command will print after it
     */
    void print(Console console, int following, boolean resultOnStandardOutput) throws IOException {
        int room = LINES - following;
        omit(Kind.SETTING, room);
        shorten(SOME_LABELS, room);
        omit(Kind.DETAIL, room);
        omit(Kind.FURTHER_EXAMPLE, room);
        shorten(FEWEST_LABELS, room);
        omit(Kind.WARNING, room).forEach(warning -> console.complain("warning: " + warning.text));
        console.describe(
                lines().stream().map(line -> line + "\n").collect(Collectors.joining()), resultOnStandardOutput);
    }

    /** Removes the last entries of a kind until the rest fits, and returns them. */
    private List<Entry> omit(Kind kind, int room) {
        List<Entry> omitted = new ArrayList<>();
        for (int i = entries.size() - 1; i >= 0 && height() > room; i--) {
            if (entries.get(i).kind == kind) {
                omitted.addFirst(entries.remove(i));
            }
        }
        return omitted;
    }

    private void shorten(int fewest, int room) {
        while (labels > fewest && height() > room) {
            labels--;
        }
    }

    /** Counts the rows on a terminal, which wraps a long command. */
    private int height() {
        return lines().stream()
                .mapToInt(line -> Math.max(1, Math.ceilDiv(TerminalText.width(line), WIDTH)))
                .sum();
    }

    private List<String> lines() {
        return entries.stream().flatMap(entry -> entry.lines.get().stream()).toList();
    }
}
