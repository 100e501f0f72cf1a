package org.parasift.classify.internal.columns;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.features.text.Buffers;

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

    private static final int I = 0;
    private static final int WE = 1;
    private static final int YOU = 2;
    private static final int REPORTED = 3;
    private static final int KINDS = 4;
    private static final int LONGEST_WORD = 5;

    /** Shorter lines, such as names and buttons, have no voice. */
    private static final int SHORTEST = 25;

    private static final int AHEAD = 6;
    private static final int MOST = 3;

    private record Word(String text, int kind) {}

    private static final Word[] NO_WORDS = {};

    /** The words of each kind, by first letter. */
    private static final Word[][] WORDS = byLetter("i my me", "we our us", "you your", "said says told added");

    private int size;
    private char[] chars = {};
    private int[] counts = {};
    private float[] notice = {};

    /** Sums over the lines with a voice before each paragraph and the end. */
    private int[] voiced = {0};

    private int[] personal = {0};
    private int[] reported = {0};
    private double[] comment = {0};

    private static Word[][] byLetter(String... kinds) {
        Word[][] words = new Word[26][0];
        for (int kind = 0; kind < kinds.length; kind++) {
            for (String text : kinds[kind].split(" ", -1)) {
                int letter = text.charAt(0) - 'a';
                words[letter] = Arrays.copyOf(words[letter], words[letter].length + 1);
                words[letter][words[letter].length - 1] = new Word(text, kind);
            }
        }
        return words;
    }

    /** Starts a text. Its paragraphs must be added in order. */
    void open(int paragraphs) {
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
        count(text, at);
        notice[p] = noticeScore;
        int one = text.length() >= SHORTEST ? 1 : 0;
        voiced[p + 1] = voiced[p] + one;
        personal[p + 1] = personal[p] + (counts[at + I] + counts[at + WE] + counts[at + YOU] > 0 ? one : 0);
        reported[p + 1] = reported[p] + (counts[at + REPORTED] > 0 ? one : 0);
        comment[p + 1] = comment[p] + one * commentScore;
    }

    /** Counts pronouns outside quotations, and the quotations and verbs of reported speech. */
    private void count(String text, int at) {
        int length = text.length();
        if (chars.length <= length) {
            chars = new char[2 * length + 1];
        }
        text.getChars(0, length, chars, 0);
        chars[length] = ' ';
        boolean quoted = false;
        for (int i = 0; i < length; i++) {
            char c = chars[i];
            if (isLetter(c)) {
                int start = i;
                while (isLetter(chars[i + 1])) {
                    i++;
                }
                int kind = quoted || i - start >= LONGEST_WORD ? -1 : kind(text, start, i + 1);
                if (kind >= 0) {
                    counts[at + kind]++;
                }
            } else if (c == '"' || c == '“' || c == '”') {
                quoted = c == '"' ? !quoted : c == '“';
                counts[at + REPORTED] += quoted ? 1 : 0;
            } else if (c == '\'' || c == '‘' || c == '’') {
                // Single marks quote only at the edge of a word: elsewhere they are apostrophes.
                if (i == 0 || text.charAt(i - 1) == ' ') {
                    quoted = true;
                } else if (!Character.isLetter(text.charAt(i - 1))) {
                    quoted = false;
                }
            }
        }
    }

    private static boolean isLetter(char c) {
        return (char) ((c | 0x20) - 'a') < 26 || (c >= 0xC0 && c < 0x250);
    }

    private static int kind(String text, int start, int end) {
        int first = text.charAt(start) | 0x20;
        for (Word word : first <= 'z' ? WORDS[first - 'a'] : NO_WORDS) {
            // Only the first letter may differ in case, so that "US" is not a pronoun.
            if (word.text.length() == end - start && text.regionMatches(start + 1, word.text, 1, end - start - 1)) {
                return word.kind;
            }
        }
        return -1;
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
