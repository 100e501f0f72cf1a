package org.parasift.classify.internal.parts.unrelated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.features.internal.hash.KeyTable;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;

/**
 * Remembers spam rows by their {@link RowHashes}. A reader of the model must guess a row, apart from two adjacent words, before any
 * hash confirms it. Immutable and thread-safe.
 *
 * <p>Matches that may be story are left out, such as a longer paragraph, or the headline behind "Read more:".
 */
final class TaughtRows {
    static final TaughtRows NONE = new TaughtRows(List.of());

    /** A stored hash covers the whole row or at least this many words, because fewer are easy to guess. */
    private static final int MIN_COVERED = 6;

    /** A label such as "Read more:", and the headline behind it. */
    private static final Pattern LABELLED = Pattern.compile("[^:|]{1,30}[:|] +(.+)");

    private final List<Row> rows;

    /** Finds a hash in {@link #owners}. */
    private final KeyTable index;

    /** For each distinct hash, the shortest row that has it, which is the closest to any text that has it too. */
    private final Row[] owners;

    /** The numbers of items with which a text can match a spam row. */
    private final BitSet lengths = new BitSet();

    /**
     * A row, or the part of a row that may be story text on its own.
     *
     * @param items the number of its words and punctuation marks
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Row(int items, int words, boolean isSpam, long[] hashes) {
        /** If a text or a row has three items more than the other, those may be a sentence of the story. */
        boolean isSpamOfAbout(int otherItems) {
            return isSpam && Math.abs(items - otherItems) <= RowHashes.MAX_GAP;
        }
    }

    /** A hash that a text shares with a row, and their similarity if they differ in all that it does not cover. */
    private record Match(long hash, Row row, double similarity) {}

    private TaughtRows(List<Row> rows) {
        this.rows = rows;
        long[] hashes = distinct(rows.stream().flatMapToLong(row -> Arrays.stream(row.hashes)));
        this.index = KeyTable.of(hashes);
        this.owners = new Row[hashes.length];
        List<Row> longestFirst = rows.stream()
                .sorted(Comparator.comparingInt(Row::words).thenComparing(row -> !row.isSpam))
                .toList()
                .reversed();
        for (Row row : longestFirst) {
            for (long hash : row.hashes) {
                owners[index.row(hash)] = row;
            }
            if (row.isSpam) {
                lengths.set(Math.max(0, row.items - RowHashes.MAX_GAP), row.items + RowHashes.MAX_GAP + 1);
            }
        }
    }

    private static long[] distinct(LongStream hashes) {
        return hashes.sorted().distinct().toArray();
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns a copy with further spam rows. */
    TaughtRows plus(List<String> spam) {
        List<String> headlines = spam.stream()
                .map(LABELLED::matcher)
                .filter(Matcher::matches)
                .map(row -> row.group(1))
                .toList();
        return spam.isEmpty()
                ? this
                : new TaughtRows(Stream.of(rows, hashed(spam, true), hashed(headlines, false))
                        .flatMap(List::stream)
                        .toList());
    }

    /** Returns a copy without the spam rows that would raise the score of a story row. */
    TaughtRows without(List<String> story) {
        if (isEmpty()) {
            return this;
        }
        Set<Long> ofStory = new HashSet<>();
        forEach(story, text -> {
            for (Match match : matches(text)) {
                if (match.similarity > WordPairs.UNRELATED) {
                    ofStory.add(match.hash);
                }
            }
        });
        return new TaughtRows(rows.stream()
                .filter(row -> !row.isSpam || Arrays.stream(row.hashes).noneMatch(ofStory::contains))
                .toList());
    }

    private static List<Row> hashed(List<String> texts, boolean isSpam) {
        List<Row> rows = new ArrayList<>();
        forEach(texts, text -> {
            LongStream.Builder hashes = LongStream.builder().add(text.ofCopy());
            int maxGap = Math.clamp(text.words() - MIN_COVERED, 0, RowHashes.MAX_GAP);
            for (int gap = 0; gap <= maxGap; gap++) {
                for (int place = 0; place + gap <= text.words(); place++) {
                    hashes.add(text.without(gap, place));
                }
            }
            rows.add(new Row(text.items(), text.words(), isSpam, distinct(hashes.build())));
        });
        return rows;
    }

    private static void forEach(List<String> texts, Consumer<RowHashes> action) {
        AnalyzedPage page = new AnalyzedPage();
        WordPairs pairs = new WordPairs();
        RowHashes hashes = new RowHashes();
        for (String text : texts) {
            page.open(text, Tokenizer.standard());
            pairs.read(page, 0, 0);
            hashes.read(pairs);
            action.accept(hashes);
        }
    }

    /** Returns the similarity of a text to the closest row, or 0 unless that is spam of about its length. */
    double similarity(RowHashes text) {
        return matches(text).stream()
                .max(Comparator.comparingDouble(Match::similarity))
                .filter(match -> match.row.isSpamOfAbout(text.items()))
                .map(Match::similarity)
                .orElse(0.0);
    }

    private List<Match> matches(RowHashes text) {
        List<Match> matches = new ArrayList<>();
        if (!lengths.get(text.items())) {
            return matches;
        }
        long copy = text.ofCopy();
        if (index.row(copy) >= 0) {
            matches.add(new Match(copy, owners[index.row(copy)], 1));
        }
        for (int gap = 0; gap <= RowHashes.MAX_GAP; gap++) {
            for (int place = 0; place + gap <= text.words(); place++) {
                long hash = text.without(gap, place);
                int found = index.row(hash);
                if (found >= 0) {
                    matches.add(new Match(hash, owners[found], jaccard(text.words(), gap, owners[found].words)));
                }
            }
        }
        return matches;
    }

    /** A text of n words has 2n + 1 words and pairs, counting its edges. Each word outside the gap shares itself and a pair. */
    private static double jaccard(int words, int gap, int wordsOfRow) {
        int shared = Math.min(words - gap, wordsOfRow);
        return (double) shared / (words + wordsOfRow + 1 - shared);
    }

    void write(ModelWriter to) throws IOException {
        to.writeAll(rows, row -> {
            to.writeByte(row.items);
            to.writeByte(row.words);
            to.writeBoolean(row.isSpam);
            to.writeInt(row.hashes.length);
            to.writeEach(row.hashes.length, i -> to.writeLong(row.hashes[i]));
        });
    }

    static TaughtRows read(ModelReader from) {
        int count = from.readCount(3 + Integer.BYTES, "taught rows");
        if (count == 0) {
            throw new IllegalArgumentException("no taught rows (expected at least one)");
        }
        List<Row> rows = new ArrayList<>();
        while (rows.size() < count) {
            rows.add(new Row(
                    from.readChoice(WordPairs.MAX_ITEMS + 1, "items of a taught row"),
                    from.readChoice(WordPairs.MAX_ITEMS + 1, "words of a taught row"),
                    from.readChoice(2, "label of a taught row") == 1,
                    from.readLongs(from.readCount(Long.BYTES, "hashes"), "hashes of a taught row")));
        }
        return new TaughtRows(rows);
    }
}
