package org.parasift.classify.internal.parts.segmenter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.features.internal.text.Chars;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Finds line breaks that an export has spelled out: a backslash and an n, or {@code NEWLINE_CHAR}. */
public final class LiteralBreaks {
    private static final String WORD = "NEWLINE_CHAR";

    /** Also matches a Windows line end, and backslashes that were escaped once more. */
    private static final Pattern MARKER = Pattern.compile("(?:\\\\{1,2}r)?\\\\{1,2}n|" + WORD);

    private LiteralBreaks() {}

    /** Returns an article with real line breaks in place of the markers, and the same offsets; itself if it has none. */
    public static Article replace(Article article) {
        List<Segment> segments = segments(article, line -> true);
        if (segments.size() <= article.paragraphs().size()) {
            return article;
        }
        String text = article.text();
        List<Paragraph> lines = new ArrayList<>(segments.size());
        StringBuilder replaced = new StringBuilder(text.length());
        int block = 0;
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            String between = text.substring(replaced.length(), segment.start());
            if (i > 0) {
                int previous = segments.get(i - 1).line();
                boolean blank = previous == segment.line()
                        ? isBlankLine(text, replaced.length(), segment.start())
                        : article.paragraphs().get(previous).block()
                                != article.paragraphs().get(segment.line()).block();
                block += blank ? 1 : 0;
            }
            replaced.append(withRealBreaks(between)).append(text, segment.start(), segment.end());
            lines.add(new Paragraph(i, block, segment.start(), segment.end()));
        }
        replaced.append(withRealBreaks(text.substring(replaced.length())));
        return new Article(article.id(), replaced.toString(), lines);
    }

    private static String withRealBreaks(String text) {
        return MARKER.matcher(text)
                .replaceAll(marker -> " ".repeat(marker.group().length() - 1) + "\n");
    }

    /** Returns the segments of an article whose selected lines are divided at their markers; none if it has no markers. */
    public static List<Segment> segments(Article article, IntPredicate selected) {
        if (!areUsedIn(article)) {
            return List.of();
        }
        List<Segment> segments = new ArrayList<>(article.paragraphs().size());
        for (Paragraph line : article.paragraphs()) {
            segments.addAll(selected.test(line.index()) ? split(article.text(), line) : List.of(Segment.of(line)));
        }
        return List.copyOf(segments);
    }

    /** Returns whether an article has at least as many clear markers as lines. With fewer, they are part of its content. */
    private static boolean areUsedIn(Article article) {
        String text = article.text();
        return (text.indexOf('\\') >= 0 || text.contains(WORD))
                && MARKER.matcher(text)
                                .results()
                                .filter(marker -> isClear(text, marker))
                                .count()
                        >= article.paragraphs().size();
    }

    /** A marker that runs into small letters may belong to a path or a formula, as in {@code C:\news} or {@code $\nu$}. */
    private static boolean isClear(String text, MatchResult marker) {
        return marker.end() == text.length()
                || !Chars.isLower(text.charAt(marker.end()))
                || (marker.start() > 0 && SentenceBoundaries.isTerminated(text, marker.start()));
    }

    /** Returns the non-blank texts between the markers of a line, or the whole line if there is only one such text. */
    private static List<Segment> split(String text, Paragraph line) {
        List<Segment> segments = new ArrayList<>();
        Matcher marker = MARKER.matcher(text).region(line.start(), line.end());
        int from = line.start();
        while (marker.find()) {
            addTrimmed(text, line, from, marker.start(), segments);
            from = marker.end();
        }
        addTrimmed(text, line, from, line.end(), segments);
        return segments.size() > 1 ? segments : List.of(Segment.of(line));
    }

    /** Returns whether the text between two segments stands for a blank line. */
    public static boolean isBlankLine(String text, int from, int to) {
        return to - from > 2 && MARKER.matcher(text).region(from, to).results().count() > 1;
    }

    private static void addTrimmed(String text, Paragraph line, int from, int to, List<Segment> segments) {
        int start = from;
        int end = to;
        while (start < end && Chars.isSpace(text.charAt(start))) {
            start++;
        }
        while (start < end && Chars.isSpace(text.charAt(end - 1))) {
            end--;
        }
        if (start < end) {
            segments.add(Segment.unscored(line.index(), start, end, Segment.Kind.LITERAL));
        }
    }
}
