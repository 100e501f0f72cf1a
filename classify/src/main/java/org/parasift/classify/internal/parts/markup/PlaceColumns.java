package org.parasift.classify.internal.parts.markup;

import java.util.Arrays;
import java.util.List;
import org.parasift.classify.internal.math.tree.UsedColumns;
import org.parasift.classify.internal.text.Copies;
import org.parasift.classify.internal.text.GuardedPattern;
import org.parasift.classify.internal.text.SentenceEnds;

/**
 * Second-stage features for what introduces a paragraph: a question, a heading, a note mark or the author of a post.
 * They tell answers, notes, round-ups and quoted posts from the repeats and teasers that they resemble. Not thread-safe.
 */
public final class PlaceColumns {
    /** The column names, which are part of the model format. */
    public static final List<String> NAMES = List.of(
            "line:ending",
            "line:note-mark",
            "line:copy-distance",
            "line:copy-in-new-place",
            "context:ending-before",
            "context:ending-after",
            "context:from-heading",
            "context:heading-score",
            "context:sentences-under-heading",
            "context:from-own-section",
            "context:from-handle");

    private static final List<String> NOTE_COLUMN = List.of("line:note-mark");
    private static final List<String> COPY_COLUMNS = List.of("line:copy-distance", "line:copy-in-new-place");
    private static final List<String> SECTION_COLUMN = List.of("context:from-own-section");

    private static final int SENTENCE = 0;
    private static final int OPEN = 1;
    private static final int HEADING = 2;
    private static final int COLON = 3;
    private static final int QUESTION = 4;

    private static final int MAX_HEADING = 50;
    private static final int FAR = 30;

    /** Headings under which a text continues with items of its own, rather than with links to other stories. */
    private static final GuardedPattern OWN_SECTION = new GuardedPattern(
            "(?i)(?U:\\b)(?:(?:end ?|foot)?notes|references|briefs?|briefly|elsewhere|meanwhile|round-?ups?|digest|radar"
                    + "|other (?:news|developments|headlines)|what else|around the|also (?:today|this|in the)|quick)(?U:\\b)",
            List.of("notes references brief else meanwhile round digest radar other also quick".split(" ", -1)));

    private final UsedColumns used;
    private final Copies<String> copies = new Copies<>();
    private final NoteMarks noteMarks = new NoteMarks();
    private String[] texts = {};
    private float[] values = {};
    private int size;

    private boolean findsNotes;
    private boolean findsCopies;
    private boolean findsSections;

    /** Creates the columns. The values of unused ones are undefined. */
    public PlaceColumns(UsedColumns used) {
        this.used = used;
    }

    /** Starts a text. Its paragraphs must be added in order. */
    public void open(int paragraphs) {
        size = 0;
        findsNotes = used.includeAny(NOTE_COLUMN);
        findsCopies = used.includeAny(COPY_COLUMNS);
        findsSections = used.includeAny(SECTION_COLUMN);
        copies.clear();
        noteMarks.clear();
        if (texts.length < paragraphs) {
            texts = new String[paragraphs];
            values = new float[paragraphs * NAMES.size()];
        }
    }

    /** Adds a paragraph with its first-stage score. */
    public void add(String text, double score) {
        int p = size++;
        texts[p] = text;
        int at = p * NAMES.size();
        int before = at - NAMES.size();
        int ending = ending(text);
        values[at] = ending;
        int copy = findsCopies ? copies.add(text) : -1;
        values[at + 2] = copy < 0 ? 0 : Math.min(FAR, p - copy);
        values[at + 3] = 0;
        if (copy > 0 && isNewPlace(texts[copy - 1], texts[p - 1])) {
            values[at + 3] = 1;
            values[copy * NAMES.size() + 3] = 1;
        }
        values[at + 5] = -1;
        if (p == 0) {
            values[at + 4] = -1;
            Arrays.fill(values, at + 6, at + NAMES.size(), FAR);
        } else {
            values[at + 4] = values[before];
            values[before + 5] = ending;
            values[at + 6] = Math.min(FAR, values[before + 6] + 1);
            values[at + 7] = values[before + 7];
            values[at + 8] = ending == SENTENCE ? Math.min(FAR, values[before + 8] + 1) : -FAR;
            values[at + 9] = Math.min(FAR, values[before + 9] + 1);
            values[at + 10] = Math.min(FAR, values[before + 10] + 1);
        }
        if (ending == HEADING || (ending == COLON && text.length() <= MAX_HEADING)) {
            values[at + 6] = 0;
            values[at + 7] = (float) score;
            values[at + 8] = 0;
            values[at + 9] = findsSections && opensOwnSection(text) ? 0 : values[at + 9];
        }
        values[at + 10] = hasHandle(text) ? 0 : values[at + 10];
    }

    /** Writes a paragraph's values, in the order of {@link #NAMES}. */
    public void fill(int paragraph, float[] into, int from) {
        System.arraycopy(values, paragraph * NAMES.size(), into, from, NAMES.size());
        into[from + 1] = findsNotes ? noteMarks.classify(texts, paragraph) : 0;
    }

    /** Returns whether the lines before two copies of a paragraph are different questions or different headings. */
    public static boolean isNewPlace(String firstLead, String secondLead) {
        int ending = ending(firstLead);
        return ending >= HEADING && ending == ending(secondLead) && !firstLead.equals(secondLead);
    }

    /** Returns whether a line is a heading such as "Endnotes" or "In other news". */
    public static boolean opensOwnSection(String line) {
        return line.length() <= MAX_HEADING && OWN_SECTION.isFoundIn(line);
    }

    /** Returns whether a line names an account such as {@code @example}, as opposed to a mail address. */
    public static boolean hasHandle(String line) {
        int at = line.indexOf('@');
        return at >= 0
                && at + 2 < line.length()
                && line.charAt(at + 1) != ' '
                && (at == 0 || !Character.isLetterOrDigit(line.charAt(at - 1)));
    }

    /** Returns whether a line ends like a sentence or a question. */
    public static boolean endsSentence(String line) {
        int ending = ending(line);
        return ending == SENTENCE || ending == QUESTION;
    }

    /** Classifies how a line ends: as a sentence, openly, as a short heading, with a colon or with a question mark. */
    public static int ending(String line) {
        int last = SentenceEnds.lastBefore(line, line.length(), "\"'”“’»«」』)");
        return switch (last < 0 ? ' ' : line.charAt(last)) {
            case '.', '!', '。', '！', '।', '۔', '։', '።' -> SENTENCE;
            case '?', '？', '؟' -> QUESTION;
            case ':', '：' -> COLON;
            default -> line.length() <= MAX_HEADING ? HEADING : OPEN;
        };
    }
}
