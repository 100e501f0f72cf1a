package org.parasift.io.internal.press.article;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognizes the lines that several layouts have in common. */
public final class ExportLines {
    private static final Pattern COUNTER = Pattern.compile("\\D{0,15}\\d[\\d,.]*+\\D{1,12}\\d[\\d,.]*+\\D{0,15}");
    private static final Pattern COPYRIGHT = Pattern.compile("(?i)copyright(?U:\\b)|©|\\(c\\) ");
    private static final Pattern FIELD = Pattern.compile("\\p{L}[\\p{L}\\p{M}\\h/()'’-]{0,39}[:：](?!//)");
    private static final Pattern SENTENCE_END = Pattern.compile("(?:[\\p{Ll}\\p{Lo}]{2}[.!?]|[。！？])[\"'”“’»」]?$");

    /** The end of a sentence in a script that has no capitals. */
    private static final Pattern STATEMENT_END = Pattern.compile("(?:\\p{Lo}{2}[.!?]|[。！？])[\"'”“’»」]?$");

    private static final Pattern WHITESPACE = Pattern.compile("[\\h\\v]+");

    /** The Nexis fields that hold the story. */
    private static final Pattern STORY_LABEL = Pattern.compile("(?i)body|texte?|full text");

    /** The Nexis fields that hold other text of the publication, such as its lead and captions. */
    private static final Pattern SUPPLEMENT_LABEL =
            Pattern.compile("(?i)highlight|encart|abstract|graphic|grafik|graphique|correction|korrektur");

    private static final Pattern FINAL_PUNCTUATION = Pattern.compile("[.!?…]\\h?[\"'”“’»]?$");
    private static final Pattern LOWER_CASE_WORD = Pattern.compile("(?<=\\h)\\p{Ll}");
    private static final Pattern LIST_MARKER = Pattern.compile("\\d{1,4}[.)]\\h|[•·]");

    /** The wording of a legal notice, unlike a sentence about copyright. */
    private static final Pattern NOTICE = Pattern.compile("(?iu)^[©ⓒ]|(?:copyright|[©ⓒ]|\\(c\\))\\W{0,5}\\d{4}"
            + "|copyright (?:[©ⓒ]|\\(c\\)|owner)|rights reserved|rechte vorbeh|tous droits|droits réservés");

    /** A database's own sentences, or a citation or an excerpt in its list of results. */
    private static final Pattern COVER_LINE = Pattern.compile(
            "(?i)^(?:distributed|provided) by " + "|ProQuest LLC|contact ProQuest|/docview/|^•\t|(?:\\.\\.|…)$");

    /** More words in lower case than a name or a date has. */
    private static final int MIN_WORDS_OF_RUNNING_TEXT = 6;

    private static final int MAX_NAME_LENGTH = 80;
    private static final int MIN_STORY_LENGTH = 200;

    private ExportLines() {}

    /** Returns whether a line numbers an article in any language, as "3 of 74 DOCUMENTS" does. */
    public static boolean isCounter(String line) {
        return COUNTER.matcher(line).matches();
    }

    public static boolean isCopyright(String line) {
        return COPYRIGHT.matcher(line).lookingAt();
    }

    /** Returns whether a line is a legal notice, unlike "Copyright talks collapsed in 2009". */
    public static boolean isNotice(String line) {
        return isCertainNotice(line) || (isCopyright(line) && lowerCaseWords(line) < 2);
    }

    /** Returns whether a line is a copyright notice, and cannot be a headline such as "Copyright Row Splits EU". */
    static boolean isCertainNotice(String line) {
        return NOTICE.matcher(line).find();
    }

    /** Returns whether a line ends as a sentence does, unlike a date or a list of subjects. */
    public static boolean isSentence(String line) {
        return SENTENCE_END.matcher(line).find();
    }

    /**
     * Returns whether a line is a sentence and cannot be a name: "It rose 12%.", but not "Courier Inc.". Such a line is
     * never a field, a source or part of a cover page, unless the layout proves it.
     */
    public static boolean isStatement(String line) {
        return STATEMENT_END.matcher(line).find()
                || (FINAL_PUNCTUATION.matcher(line).find() && lowerCaseWords(line) > 0);
    }

    /** Returns whether a line reads as part of a sentence, with or without its end. */
    public static boolean isRunningText(String line) {
        return isStatement(line) || lowerCaseWords(line) >= MIN_WORDS_OF_RUNNING_TEXT;
    }

    /** Counts the words after the first that start in lower case. */
    private static long lowerCaseWords(String line) {
        return LOWER_CASE_WORD.matcher(line).results().count();
    }

    /** Returns whether a line may be a sentence. A long line needs only final punctuation. */
    public static boolean isProse(String line) {
        return isSentence(line)
                || isStatement(line)
                || (line.length() > MAX_NAME_LENGTH
                        && FINAL_PUNCTUATION.matcher(line).find());
    }

    /** Returns whether a line is prose that is too long for a name such as "Courier Inc.". */
    public static boolean isLongProse(String line) {
        return line.length() > MAX_NAME_LENGTH && isProse(line);
    }

    /**
     * Returns whether a line on a cover page is prose that the database did not put there. Not all scripts end sentences.
     *
     * @param first the line with which its paragraph starts, which may be the same
     */
    static boolean isForeignProse(String line, String first) {
        if (isNotice(line) || COVER_LINE.matcher(line).find()) {
            return false;
        }
        // A list of results has headlines, which do not end with a full stop.
        if (isListItem(first)) {
            return line.endsWith(".") && isStatement(line);
        }
        if (line.contains("|") || line.contains("\t")) {
            return isLongProse(line);
        }
        if (isField(line)) {
            return isLongProse(line) || isStatement(value(line));
        }
        return isProse(line) || line.length() > MIN_STORY_LENGTH || (!isField(first) && isRunningText(line));
    }

    static boolean isListItem(String line) {
        return LIST_MARKER.matcher(line).lookingAt();
    }

    public static String withoutListMarker(String line) {
        Matcher marker = LIST_MARKER.matcher(line);
        return oneLine(marker.lookingAt() ? line.substring(marker.end()) : line);
    }

    /** Returns whether the prose outside some articles is a text of its own, which only quotes them. */
    public static boolean outweighs(List<String> outside, List<String> articles) {
        long length = outside.stream().mapToLong(String::length).sum();
        return length >= MIN_STORY_LENGTH
                && (articles.size() == 1
                        || length > articles.stream().mapToLong(String::length).sum());
    }

    /** Returns whether a line has the form "Label: value". */
    public static boolean isField(String line) {
        return FIELD.matcher(line).lookingAt();
    }

    public static boolean isProseField(String line) {
        return isSupplement(line) || STORY_LABEL.matcher(label(line)).matches();
    }

    /** Returns whether a line has the label of a lead, an abstract, a caption or a correction. */
    public static boolean isSupplement(String line) {
        return SUPPLEMENT_LABEL.matcher(label(line)).matches();
    }

    /** Returns the label of a field, or an empty string for any other line. */
    public static String label(String line) {
        Matcher field = FIELD.matcher(line);
        return field.lookingAt() ? oneLine(line.substring(0, field.end() - 1)) : "";
    }

    /** Returns a line without its label. */
    public static String value(String line) {
        return oneLine(line.substring(labelEnd(line)));
    }

    /** Returns the offset after the colon of a field, or 0 for any other line. */
    public static int labelEnd(String line) {
        Matcher field = FIELD.matcher(line);
        return field.lookingAt() ? field.end() : 0;
    }

    public static String oneLine(String text) {
        return WHITESPACE.matcher(text).replaceAll(" ").strip();
    }

    /** Returns the index of the first match at or after {@code from}, or the size of the list if there is none. */
    public static <T> int find(List<T> items, int from, Predicate<T> test) {
        return IntStream.range(from, items.size())
                .filter(i -> test.test(items.get(i)))
                .findFirst()
                .orElse(items.size());
    }

    /** Returns the index of the last match, or -1 if there is none. */
    public static <T> int findLast(List<T> items, Predicate<T> test) {
        return last(0, items.size(), i -> test.test(items.get(i)));
    }

    /** Returns the last index in a range that passes a test, or -1. */
    public static int last(int from, int to, IntPredicate test) {
        for (int i = to - 1; i >= from; i--) {
            if (test.test(i)) {
                return i;
            }
        }
        return -1;
    }

    /** Divides a list at ascending indices, of which the first is 0. */
    public static <T> List<List<T>> cut(List<T> items, List<Integer> starts) {
        List<List<T>> pieces = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            pieces.add(items.subList(starts.get(i), i + 1 < starts.size() ? starts.get(i + 1) : items.size()));
        }
        return pieces;
    }

    /** Returns a line, or an empty string if the index is out of range. */
    public static String at(List<String> lines, int index) {
        return index >= 0 && index < lines.size() ? lines.get(index) : "";
    }
}
