package org.parasift.io.internal.press;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognizes the lines that several layouts have in common. */
final class ExportLines {
    /** Nexis Uni's last line of an article. */
    static final String END_OF_DOCUMENT =
            "(?i:End of Document|Ende des Dokuments|Fin du document|Fin del documento|Einde van (?:het )?document)";

    /** The number of a Factiva article: the code of the source, the day on which it was loaded, and a serial number. */
    static final String ACCESSION_NUMBER = "[A-Za-z0-9]{7,8}\\d{8}[A-Za-z0-9]{8,10}";

    private static final Pattern COUNTER = Pattern.compile("\\D{0,15}\\d[\\d,.]*+\\D{1,12}\\d[\\d,.]*+\\D{0,15}");
    private static final Pattern COPYRIGHT = Pattern.compile("(?i)copyright\\b|©|\\(c\\) ");
    private static final Pattern FIELD = Pattern.compile("\\p{L}[\\p{L}\\p{M}\\h/()'’-]{0,39}[:：](?!//)");
    private static final Pattern SENTENCE_END = Pattern.compile("(?:[\\p{Ll}\\p{Lo}]{2}[.!?]|[。！？])[\"'”“’»」]?$");
    private static final Pattern WHITESPACE = Pattern.compile("[\\h\\v]+");

    /** The Nexis fields that hold text of the publication, such as its lead and captions. */
    private static final Pattern PROSE_LABEL = Pattern.compile(
            "(?i)highlight|encart|abstract|body|texte?|full text" + "|graphic|grafik|graphique|correction|korrektur");

    private static final Pattern FINAL_PUNCTUATION = Pattern.compile("[.!?…]\\h?[\"'”“’»]?$");
    private static final int MAX_NAME_LENGTH = 80;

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
        Matcher field = FIELD.matcher(line);
        return oneLine(field.lookingAt() ? line.substring(field.end()) : line);
    }

    /** Returns the lines of a text that are not blank, with their whitespace collapsed. */
    static List<String> of(String text) {
        return text.lines()
                .map(ExportLines::oneLine)
                .filter(line -> !line.isEmpty())
                .toList();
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

    /** Returns a line, or an empty string if the index is out of range. */
    static String at(List<String> lines, int index) {
        return index >= 0 && index < lines.size() ? lines.get(index) : "";
    }
}
