package org.parasift.classify.internal.legacy.columns;

import static org.parasift.classify.internal.legacy.columns.VoiceWords.I;
import static org.parasift.classify.internal.legacy.columns.VoiceWords.KINDS;
import static org.parasift.classify.internal.legacy.columns.VoiceWords.REPORTED;
import static org.parasift.classify.internal.legacy.columns.VoiceWords.WE;
import static org.parasift.classify.internal.legacy.columns.VoiceWords.YOU;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.classify.internal.math.tree.UsedColumns;
import org.parasift.features.internal.text.Buffers;

/**
 * Second-stage features for a change of voice. News is told in the third person, whereas comments and appeals say "I", "we" and
 * "you" outside quotations. Opinion columns do so throughout, so each paragraph is compared with those before it. Not thread-safe.
 */
public final class VoiceColumns {
    public static final List<String> NAMES = Stream.concat(
                    Stream.of("i", "we", "you", "reported").map("line:"::concat),
                    Stream.of("personal-before personal-after reported-after comment-shift notice-before notice-after"
                                    .split(" ", -1))
                            .map("context:"::concat))
            .toList();

    /** The columns that depend on the words of the text. */
    private static final List<String> WORD_COLUMNS = NAMES.subList(0, NAMES.indexOf("context:comment-shift"));

    /** Shorter lines, such as names and buttons, have no voice. */
    private static final int SHORTEST = 25;

    private static final int AHEAD = 6;
    private static final int MOST = 3;

    private final VoiceWords words = new VoiceWords();
    private boolean countsWords;
    private int size;
    private int[] counts = {};
    private float[] notice = {};

    /** Sums over the lines with a voice before each paragraph and the end. */
    private int[] voiced = {0};

    private int[] personal = {0};
    private int[] reported = {0};
    private double[] comment = {0};

    /** Starts a text. Its paragraphs must be added in order. */
    void open(int paragraphs, UsedColumns used) {
        countsWords = used.includeAny(WORD_COLUMNS);
        size = 0;
        counts = Buffers.fit(counts, KINDS * paragraphs);
        notice = Buffers.fit(notice, paragraphs);
        voiced = Buffers.fit(voiced, paragraphs + 1);
        personal = Buffers.fit(personal, paragraphs + 1);
        reported = Buffers.fit(reported, paragraphs + 1);
        comment = Buffers.fit(comment, paragraphs + 1);
    }

    /** Adds a paragraph with two of its text scores. */
    void add(String text, float commentScore, float noticeScore) {
        int p = size++;
        int at = KINDS * p;
        Arrays.fill(counts, at, at + KINDS, 0);
        if (countsWords) {
            words.count(text, counts, at);
        }
        notice[p] = noticeScore;
        int one = text.length() >= SHORTEST ? 1 : 0;
        voiced[p + 1] = voiced[p] + one;
        personal[p + 1] = personal[p] + (counts[at + I] + counts[at + WE] + counts[at + YOU] > 0 ? one : 0);
        reported[p + 1] = reported[p] + (counts[at + REPORTED] > 0 ? one : 0);
        comment[p + 1] = comment[p] + one * commentScore;
    }

    /** Writes a paragraph's values, in the order of {@link #NAMES}. */
    void fill(int p, float[] into, int from) {
        int at = from;
        for (int kind = 0; kind < KINDS; kind++) {
            into[at++] = Math.min(MOST, counts[KINDS * p + kind]);
        }
        int end = Math.min(size, p + 1 + 2 * AHEAD);
        into[at++] = (personal[p] + 0.5f) / (voiced[p] + 2);
        into[at++] = (personal[end] - personal[p] + 0.5f) / (voiced[end] - voiced[p] + 2);
        into[at++] = Math.min(MOST, reported[size] - reported[p + 1]);
        int near = Math.min(size, p + AHEAD);
        into[at++] = voiced[p] == 0 || voiced[near] == voiced[p]
                ? 0
                : (float) ((comment[near] - comment[p]) / (voiced[near] - voiced[p]) - comment[p] / voiced[p]);
        into[at++] = p == 0 ? -SentenceScores.NONE : notice[p - 1];
        into[at] = p + 1 == size ? -SentenceScores.NONE : notice[p + 1];
    }
}
