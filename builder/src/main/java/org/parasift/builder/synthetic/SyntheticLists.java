package org.parasift.builder.synthetic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Generates lists and tables in any language from the words of a story, such as election results by province. */
public final class SyntheticLists {
    /** A word, or up to three characters of a script without spaces. */
    private static final Pattern WORD =
            Pattern.compile("[\\u3040-\\u9fff]{2,3}|[\\p{L}\\p{M}&&[^\\u3040-\\u9fff]]{3,}");

    private static final Pattern UNSPACED = Pattern.compile("[\\u3040-\\u9fff].*");
    private static final List<String> SEPARATORS =
            List.of(": ", ": ", ": ", " - ", " – ", " ", " ", " ", " | ", " = ", "：", ", ");
    private static final List<String> BULLETS =
            List.of("", "", "", "", "", "- ", "• ", "– ", "%d. ", "%d. ", "%d) ", "(%d) ");
    private static final List<String> ENDINGS = List.of("", "", "", "", "", ".", ";");
    private static final int MIN_WORDS = 20;

    private final List<String> words;
    private final SplittableRandom random;
    private final int nameWords;

    private SyntheticLists(List<String> words, SplittableRandom random) {
        this.words = words;
        this.random = random;
        this.nameWords = 1 + random.nextInt(3);
    }

    /** Returns the lines of a list, usually after an introduction; none if the story has too few words. */
    public static List<String> from(String story, SplittableRandom random) {
        return of(story, random).map(SyntheticLists::list).orElse(List.of());
    }

    private static Optional<SyntheticLists> of(String story, SplittableRandom random) {
        List<String> words =
                WORD.matcher(story).results().map(MatchResult::group).toList();
        return words.size() < MIN_WORDS ? Optional.empty() : Optional.of(new SyntheticLists(words, random));
    }

    private List<String> list() {
        List<String> lines = new ArrayList<>();
        int kind = random.nextInt(9);
        // Without figures or an introduction, a list could not be told from a menu.
        if (kind < 2 || random.nextInt(4) > 0) {
            lines.add(phrase(2 + random.nextInt(10)) + pick(List.of(":", ":", ":", ".")));
        }
        switch (kind) {
            case 0, 1 -> addRows(phraseRow(), lines);
            case 2, 3 -> addGroups(lines);
            case 4, 5 -> addCells(lines);
            case 6 -> addStatuses(lines);
            default -> addRows(figureRow(List.of()), lines);
        }
        return lines;
    }

    private void addRows(IntFunction<String> row, List<String> lines) {
        int count = rowCount();
        for (int i = 0; i < count; i++) {
            lines.add(row.apply(i));
        }
    }

    private int rowCount() {
        return 3 + random.nextInt(random.nextBoolean() ? 5 : 20);
    }

    /** Adds a table with each cell on a line of its own. */
    private void addCells(List<String> lines) {
        List<String> units = new ArrayList<>();
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            units.add(pick(List.of("", "", "%", ",5")));
        }
        if (random.nextBoolean()) {
            lines.add(name());
            units.forEach(unit -> lines.add(name()));
        }
        int digits = 1 + random.nextInt(5);
        for (int count = rowCount(); count > 0; count--) {
            lines.add(name());
            units.forEach(unit -> lines.add(number(digits) + unit));
        }
    }

    /** Adds headings that each have the same few figures under them. */
    private void addGroups(List<String> lines) {
        List<String> labels = new ArrayList<>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            labels.add(name());
        }
        IntFunction<String> row = figureRow(labels);
        String bullet = pick(BULLETS);
        int groups = 2 + random.nextInt(random.nextBoolean() ? 4 : 20);
        for (int group = 0; group < groups; group++) {
            lines.add(numbered(bullet, group) + name());
            for (int i = 0; i < labels.size(); i++) {
                lines.add(row.apply(i));
            }
        }
    }

    /** Adds headings that each have one of two sentences under them, so that the sentences repeat. */
    private void addStatuses(List<String> lines) {
        List<String> statuses = Stream.generate(() -> capitalized(phrase(3 + random.nextInt(10))) + ".")
                .limit(2)
                .toList();
        for (int count = 3 + random.nextInt(4); count > 0; count--) {
            lines.add(name());
            lines.add(pick(statuses));
        }
    }

    /** Chooses a format for rows of figures. Without labels, each row gets a new name. */
    private IntFunction<String> figureRow(List<String> labels) {
        String bullet = pick(BULLETS);
        String separator = pick(SEPARATORS);
        String unit = pick(List.of("", "", "%", " " + phrase(1), " " + phrase(1)));
        String ending = pick(ENDINGS);
        int digits = 1 + random.nextInt(6);
        String extra = pick(List.of("", "", "", " (#%)", " (# " + phrase(1) + ")", separator + "#"));
        return i -> numbered(bullet, i)
                + (labels.isEmpty() ? name() : labels.get(i))
                + separator
                + number(digits)
                + unit
                + extra.replace("#", number(2))
                + ending;
    }

    private IntFunction<String> phraseRow() {
        String bullet = pick(BULLETS);
        String ending = pick(ENDINGS);
        boolean names = random.nextBoolean();
        return i -> numbered(bullet, i) + (names ? name() : phrase(2 + random.nextInt(5))) + ending;
    }

    private static String numbered(String bullet, int index) {
        return bullet.replace("%d", Integer.toString(index + 1));
    }

    private String number(int digits) {
        String number = Integer.toString(1 + random.nextInt((int) Math.pow(10, digits)));
        int thousands = number.length() - 3;
        return thousands > 0 ? number.substring(0, thousands) + "." + number.substring(thousands) : number;
    }

    /** Returns capitalized words, up to the maximum of this list. */
    private String name() {
        List<String> parts = new ArrayList<>();
        for (int count = 1 + random.nextInt(nameWords); count > 0; count--) {
            parts.add(capitalized(pick(words)));
        }
        return join(parts);
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private String phrase(int length) {
        int start = random.nextInt(words.size() - length);
        return join(words.subList(start, start + length));
    }

    private static String join(List<String> parts) {
        return String.join(UNSPACED.matcher(parts.getFirst()).matches() ? "" : " ", parts);
    }

    private String pick(List<String> items) {
        return items.get(random.nextInt(items.size()));
    }
}
