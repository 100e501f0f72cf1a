package org.parasift.classify.internal.parts.markup;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import org.parasift.classify.internal.parts.markup.BlockFeatures.Columns;

/**
 * The columns that format version 5 adds for plain text in other languages. They describe the wording of each line, and
 * the lists and tables that it may be part of.
 */
final class LineColumns {
    /** The length of a label such as "Read also:", with the first word after it. */
    private static final int OPENING = 20;

    /** How many lines on each side can be other rows of the same list. */
    private static final int NEAR = 4;

    /** A line below this size may be a row of a list even if it ends like a sentence. */
    private static final int SHORT = 40;

    private final BlockFeatures page;
    private final Columns columns;
    private final int n;
    private final double[] wording;

    /** The {@linkplain #pattern pattern} of each row, and a distinct number for every other line. */
    private final int[] patterns;

    private LineColumns(BlockFeatures page, WordingScore score) {
        this.page = page;
        this.columns = page.first();
        this.n = page.count();
        this.wording = new double[n];
        Arrays.setAll(wording, i -> score.of(text(i)));
        this.patterns = new int[n];
        Arrays.setAll(patterns, i -> isRow(i) ? pattern(text(i)) : i);
    }

    /** Adds the columns to the first stage of a page. */
    static void addTo(BlockFeatures page, WordingScore score) {
        LineColumns lines = new LineColumns(page, score);
        lines.addWording(score);
        lines.addSimilarLines();
        lines.addRuns();
    }

    private void addWording(WordingScore score) {
        double[] opening = new double[n];
        Arrays.setAll(opening, i -> text(i).length() <= OPENING ? wording[i] : score.of(text(i).substring(0, OPENING)));
        columns.add("wording:line", i -> wording[i]);
        columns.add("wording:opening", i -> opening[i]);
        page.shifted("wording:line", 1, i -> wording[i]);
        double mean = new Sums(n, i -> wording[i] * page.size(i)).total() / (new Sums(n, page::size).total() + 1);
        columns.add("wording:relative", i -> wording[i] - mean);
    }

    private void addSimilarLines() {
        int[] openings = new int[n];
        Arrays.setAll(
                openings,
                i -> isRow(i)
                        ? text(i).substring(0, Math.min(3, text(i).length())).hashCode()
                        : i);
        columns.add("list:same-pattern", countNearby(patterns));
        columns.add("list:same-opening", countNearby(openings));
    }

    /** Hashes the order of a line's words, numbers and punctuation, so that <i>Bali: 96 people</i> is {@code a:0a}. */
    private static int pattern(String line) {
        int hash = 0;
        char previous = ' ';
        for (int i = 0; i < line.length(); i++) {
            char symbol = symbol(line.charAt(i));
            boolean continuesNumber = previous == '0' && (symbol == '.' || symbol == ',');
            if (symbol != ' ' && symbol != previous && !continuesNumber) {
                hash = 31 * hash + symbol + Character.MAX_VALUE;
                previous = symbol;
            }
        }
        return hash;
    }

    private static char symbol(char c) {
        return switch (BlockText.kind(c)) {
            case 0 -> '0';
            case 1, 2 -> 'a';
            default -> c;
        };
    }

    private IntToDoubleFunction countNearby(int[] keys) {
        return line -> {
            int count = 0;
            for (int other = Math.max(0, line - NEAR); other < Math.min(n, line + NEAR + 1); other++) {
                count += other != line && keys[other] == keys[line] ? 1 : 0;
            }
            return count;
        };
    }

    /** Describes the run of consecutive rows that a line is in, and the line that introduces it. */
    private void addRuns() {
        int[] start = new int[n];
        int[] end = new int[n];
        for (int i = 0; i < n; i++) {
            start[i] = i > 0 && isRow(i) && isRow(i - 1) ? start[i - 1] : i;
        }
        for (int i = n - 1; i >= 0; i--) {
            end[i] = i + 1 < n && start[i + 1] == start[i] ? end[i + 1] : i + 1;
        }
        Sums wordings = new Sums(n, i -> wording[i]);
        Sums withDigits = new Sums(n, i -> page.text.signs[0][i] > 0 ? 1 : 0);
        columns.add("list:rows", i -> isRow(i) ? end[i] - start[i] : 0);
        columns.add("list:rows-with-digits", i -> withDigits.of(start[i], end[i]) / (end[i] - start[i]));
        IntToDoubleFunction samePattern = countNearby(patterns);
        Sums regular = new Sums(n, i -> Math.min(1, samePattern.applyAsDouble(i)));
        columns.add("list:regular-rows", i -> regular.of(start[i], end[i]) / (end[i] - start[i]));
        columns.add("list:lines-after", i -> n - end[i]);
        columns.add("list:introduction-ending", i -> start[i] == 0 ? -1 : PlaceColumns.ending(text(start[i] - 1)));
        columns.add("wording:list", i -> wordings.of(start[i], end[i]) / (end[i] - start[i]));
        columns.add("wording:list-introduction", i -> wordings.at(start[i] - 1));
    }

    /** Returns whether a line could be a row of a list, rather than prose or the introduction of a list. */
    private boolean isRow(int line) {
        boolean introduces = text(line).endsWith(":") || text(line).endsWith("：");
        return !introduces && page.size(line) < (page.text.sentence[line] ? SHORT : 2 * BlockFeatures.PROSE);
    }

    private String text(int line) {
        return page.blocks.get(line).text();
    }
}
