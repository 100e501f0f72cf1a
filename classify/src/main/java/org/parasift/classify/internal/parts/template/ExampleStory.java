package org.parasift.classify.internal.parts.template;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.parasift.classify.internal.parts.template.Observation.Place;

/** The story of one article: the lines that neither recur nor look like boilerplate. Relates the other lines to it. */
final class ExampleStory {
    /** A line that is shorter, or has a higher score, does not show where the story starts or ends. */
    private static final int MIN_PROSE_CHARS = 50;

    private static final double MAX_PROSE_SCORE = 0.2;

    /** A line with this score separates the lines beyond it from the story. */
    private static final double MIN_BORDER_SCORE = 0.3;

    /** This many different recurring lines, each before text of the story, are the fixed outline of a series. */
    private static final int MIN_SERIES_LINES = 3;

    /** A longer line with figures is not a row of a table. */
    private static final int MAX_ROW_CHARS = 100;

    private static final String QUESTION_MARKS = "?？؟";

    private final List<Line> lines;
    private final BitSet story = new BitSet();
    private final BitSet prose = new BitSet();
    private final BitSet rows = new BitSet();
    private final Map<Long, Integer> linesWithWord = new HashMap<>();
    private final int firstStoryLine;
    private final int firstProse;

    /** The nearest lines on each side of the story that look like boilerplate. */
    private final int borderBefore;

    private final int borderAfter;
    private final boolean isSeries;

    /**
     * A classified line.
     *
     * @param text the visible text
     * @param stems see {@link WordStems}
     * @param score the spam probability
     * @param recurs whether the line recurs with the same words
     */
    record Line(String text, Set<Long> stems, double score, boolean recurs) {
        boolean isLong() {
            return text.length() >= MIN_PROSE_CHARS;
        }
    }

    ExampleStory(List<Line> lines) {
        this.lines = lines;
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            rows.set(
                    i,
                    line.text.length() <= MAX_ROW_CHARS
                            && !Figures.of(line.text).isEmpty());
            if (!line.recurs && line.score < 0.5) {
                story.set(i);
                prose.set(i, line.isLong() && line.score < MAX_PROSE_SCORE);
                line.stems.forEach(stem -> linesWithWord.merge(stem, 1, Integer::sum));
            }
        }
        firstStoryLine = story.nextSetBit(0);
        firstProse = prose.nextSetBit(0);
        borderBefore = findBorder(firstProse - 1, -1);
        borderAfter = findBorder(prose.length(), 1);
        isSeries = IntStream.range(0, lines.size())
                        .filter(line -> lines.get(line).recurs && mayBeHeading(line))
                        .mapToObj(line -> lines.get(line).text)
                        .distinct()
                        .count()
                >= MIN_SERIES_LINES;
    }

    /** Walks away from the story to the first boilerplate. One short line, such as "Advertisement", does not end a story. */
    private int findBorder(int from, int step) {
        int line = from;
        while (line >= 0 && line < lines.size()) {
            if (looksLikeBoilerplate(line) && (lines.get(line).isLong() || looksLikeBoilerplate(line + step))) {
                break;
            }
            line += step;
        }
        return line;
    }

    /** Rows of a table often have high scores, so they do not count. */
    private boolean looksLikeBoilerplate(int line) {
        return line >= 0 && line < lines.size() && lines.get(line).score >= MIN_BORDER_SCORE && !rows.get(line);
    }

    /** Returns whether most of the article's text recurs although it looks like story text. */
    boolean isCopy() {
        long recurring = 0;
        long all = 0;
        for (Line line : lines) {
            recurring += line.recurs && line.score < 0.5 ? line.text.length() : 0;
            all += line.text.length();
        }
        return 2 * recurring > all;
    }

    Place place(int line) {
        boolean asks = story.get(line + 1) && isQuestion(lines.get(line).text);
        if (asks || (isSeries && mayBeHeading(line))) {
            return Place.PROMPT;
        }
        if (prose.isEmpty() || line < borderBefore || line > borderAfter) {
            return Place.DETACHED;
        }
        if (rows.get(line) && (rows.get(line + 1) || (line > 0 && rows.get(line - 1)))) {
            return Place.TABLE;
        }
        if (line < firstProse) {
            return Place.OPENING;
        }
        boolean beforeProse = story.get(line + 1) && lines.get(line + 1).isLong();
        return line < prose.length() || beforeProse ? Place.INSIDE : Place.CLOSING;
    }

    private boolean mayBeHeading(int line) {
        return story.get(line + 1) && line > firstStoryLine;
    }

    private static boolean isQuestion(String text) {
        return !text.isEmpty() && QUESTION_MARKS.indexOf(text.charAt(text.length() - 1)) >= 0;
    }

    /** Returns the fraction of a line's longer words that other lines of the story use. */
    double overlap(int line) {
        // If every line of an article recurs, as in generated reports, these lines are its story.
        if (story.isEmpty()) {
            return 1;
        }
        Set<Long> stems = lines.get(line).stems;
        int own = story.get(line) ? 1 : 0;
        long shared = stems.stream()
                .filter(stem -> linesWithWord.getOrDefault(stem, 0) > own)
                .count();
        return stems.isEmpty() ? 0 : (double) shared / stems.size();
    }
}
