package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognizes the lines that several layouts have in common. */
final class ExportLines {
    private static final Pattern COUNTER = Pattern.compile("\\D{0,15}\\d[\\d,.]*+\\D{1,12}\\d[\\d,.]*+\\D{0,15}");
    private static final Pattern COPYRIGHT = Pattern.compile("(?i)copyright\\b|©|\\(c\\) ");
    private static final Pattern FIELD = Pattern.compile("\\p{L}[\\p{L}\\p{M}\\h/()'’-]{0,39}[:：](?!//)");
    private static final Pattern SENTENCE_END = Pattern.compile("(?:[\\p{Ll}\\p{Lo}]{2}[.!?]|[。！？])[\"'”“’»」]?$");
    private static final Pattern WHITESPACE = Pattern.compile("[\\h\\v]+");

    /** The Nexis fields that hold text of the publication, such as its lead and captions. */
    private static final Pattern PROSE_LABEL = Pattern.compile(
            "(?i)highlight|encart|abstract|body|texte?|full text" + "|graphic|grafik|graphique|correction|korrektur");

    private static final Pattern FINAL_PUNCTUATION = Pattern.compile("[.!?…]\\h?[\"'”“’»]?$");
    private static final Pattern LIST_ITEM = Pattern.compile("\\d{1,4}[.)]\\h|[•·]");

    /** A database's legal notice, or a citation or an excerpt in its list of results. */
    private static final Pattern COVER_LINE =
            Pattern.compile("(?i)©|copyright (?:\\d|owner)|rights reserved|^(?:distributed|provided) by "
                    + "|ProQuest|/docview/|(?:\\.\\.|…)$");

    private static final int MAX_NAME_LENGTH = 80;
    private static final int MIN_STORY_LENGTH = 200;

    private ExportLines() {}

    /** Returns whether a line numbers an article in any language, as "3 of 74 DOCUMENTS" does. */
    static boolean isCounter(String line) {
        return COUNTER.matcher(line).matches();
    }

    static boolean isCopyright(String line) {
        return COPYRIGHT.matcher(line).lookingAt();
    }

    /** Returns whether a line ends as a sentence does, unlike a name or a list of subjects. */
    static boolean isSentence(String line) {
        return SENTENCE_END.matcher(line).find();
    }

    /** Returns whether a line is a sentence, or a long line with any final punctuation, such as "… de l'ONU ?". */
    static boolean isProse(String line) {
        return isSentence(line)
                || (line.length() > MAX_NAME_LENGTH
                        && FINAL_PUNCTUATION.matcher(line).find());
    }

    /** Returns whether a line is prose that is too long for a name such as "Courier Inc.". */
    static boolean isLongProse(String line) {
        return line.length() > MAX_NAME_LENGTH && isProse(line);
    }

    /** Returns whether a line on a cover page is prose that the database did not put there. Not all scripts end sentences. */
    static boolean isForeignProse(String line) {
        boolean isRow = isField(line) || line.contains("|") || line.contains("\t");
        boolean prose = isRow ? isLongProse(line) : isProse(line) || line.length() > MIN_STORY_LENGTH;
        return prose && !isListItem(line) && !COVER_LINE.matcher(line).find();
    }

    static boolean isListItem(String line) {
        return LIST_ITEM.matcher(line).lookingAt();
    }

    /** Returns whether the prose outside some articles is a text of its own, which only quotes them. */
    static boolean outweighs(List<String> outside, List<String> articles) {
        long length = outside.stream().mapToLong(String::length).sum();
        return length >= MIN_STORY_LENGTH
                && (articles.size() == 1
                        || length > articles.stream().mapToLong(String::length).sum());
    }

    /** Returns whether a line has the form "Label: value". */
    static boolean isField(String line) {
        return FIELD.matcher(line).lookingAt();
    }

    static boolean isProseField(String line) {
        return PROSE_LABEL.matcher(label(line)).matches();
    }

    /** Returns the label of a field, or an empty string for any other line. */
    static String label(String line) {
        Matcher field = FIELD.matcher(line);
        return field.lookingAt() ? oneLine(line.substring(0, field.end() - 1)) : "";
    }

    /** Returns a line without its label. */
    static String value(String line) {
        return oneLine(line.substring(labelEnd(line)));
    }

    /** Returns the offset after the colon of a field, or 0 for any other line. */
    static int labelEnd(String line) {
        Matcher field = FIELD.matcher(line);
        return field.lookingAt() ? field.end() : 0;
    }

    static String oneLine(String text) {
        return WHITESPACE.matcher(text).replaceAll(" ").strip();
    }

    /** Returns the index of the first match at or after {@code from}, or the size of the list if there is none. */
    static <T> int find(List<T> items, int from, Predicate<T> test) {
        return IntStream.range(from, items.size())
                .filter(i -> test.test(items.get(i)))
                .findFirst()
                .orElse(items.size());
    }

    /** Returns the index of the last match, or -1 if there is none. */
    static <T> int findLast(List<T> items, Predicate<T> test) {
        int index = items.size() - 1;
        while (index >= 0 && !test.test(items.get(index))) {
            index--;
        }
        return index;
    }

    /** Divides a list at ascending indices, of which the first is 0. */
    static <T> List<List<T>> cut(List<T> items, List<Integer> starts) {
        List<List<T>> pieces = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            pieces.add(items.subList(starts.get(i), i + 1 < starts.size() ? starts.get(i + 1) : items.size()));
        }
        return pieces;
    }

    /** Returns a line, or an empty string if the index is out of range. */
    static String at(List<String> lines, int index) {
        return index >= 0 && index < lines.size() ? lines.get(index) : "";
    }
}
