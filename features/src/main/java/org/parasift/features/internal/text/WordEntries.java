package org.parasift.features.internal.text;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.parasift.token.Tokens;

/**
 * Remembers what the parts of a model know about each word, from one article to the next. One lookup of a token's hash
 * then serves all of them, and their large tables are searched only for a new word. Owned by one thread.
 *
 * <p>A part fills its {@link Field} when it first needs it. The value must depend only on the word's hash and the part's
 * table, so that results do not depend on earlier articles. Entries are stored in order of first occurrence, which keeps
 * the frequent ones close together.
 */
public final class WordEntries {
    /** The value of a field that has not been filled. */
    public static final long UNKNOWN = 0;

    /** Between two articles, a table with more entries is trimmed. It is a little below a size at which the table doubles. */
    private static final int MAX_ENTRIES = 60_000;

    /** The number of entries that trimming keeps. The earliest ones include the frequent words. */
    private static final int KEPT_ENTRIES = MAX_ENTRIES / 2;

    private static final int MAX_LISTED_ROWS = 8 * MAX_ENTRIES;
    private static final int INITIAL_ENTRIES = 64;

    // An entry consists of the hash, the number from startNumbering, and the fields.
    private static final int NUMBER = 1;
    private static final int FIELDS = 2;
    private static final int SIZE = FIELDS + Field.values().length;

    /** What an entry holds. The class that fills a field defines its format. */
    public enum Field {
        STEM,
        VECTOR,
        TOPIC_KEY,
        TOPIC_ROW,
        ENGLISH_ROW,
        VECTOR_SUBWORDS,
        TOPIC_SUBWORDS,
        CONTENT_SUBWORDS,
        TABLE_SUBWORDS
    }

    /** The table that each field was filled from. */
    private final @Nullable Object[] sources = new Object[Field.values().length];

    /** An entry is identified by its offset in this array. Offset 0 is unused. */
    private long[] values = new long[INITIAL_ENTRIES * SIZE];

    /** Open addressing. A slot holds an entry, or 0. */
    private int[] slots = new int[2 * INITIAL_ENTRIES];

    private int end = SIZE;
    private int[] rows = {};
    private int rowCount;

    /** An entry has been numbered if its stored number is at least this. */
    private long firstNumber = 1;

    private int numbered;

    /** Forgets words if there are too many. Earlier results of {@link #find} are then no longer valid. */
    void trim() {
        if (end > 2 * MAX_ENTRIES * SIZE || rowCount > MAX_LISTED_ROWS) {
            // One huge article has enlarged the table, or the rows of forgotten words have filled the list.
            values = new long[INITIAL_ENTRIES * SIZE];
            end = SIZE;
            rowCount = 0;
            rebuildSlots(2 * INITIAL_ENTRIES);
        } else if (end > MAX_ENTRIES * SIZE) {
            Arrays.fill(values, KEPT_ENTRIES * SIZE, end, UNKNOWN);
            end = KEPT_ENTRIES * SIZE;
            rebuildSlots(slots.length);
        }
    }

    private void rebuildSlots(int count) {
        slots = new int[count];
        for (int entry = SIZE; entry < end; entry += SIZE) {
            slots[slot(values[entry])] = entry;
        }
    }

    /** Returns the entry for the hash of a token, which is added if it is new. */
    public int find(long hash) {
        int slot = slot(hash);
        int entry = slots[slot];
        return entry != 0 ? entry : add(hash, slot);
    }

    /** Finds the entry of every token. The first probes run without branches, so that their cache misses overlap. */
    void findAll(Tokens tokens, int[] entries) {
        int size = tokens.size();
        for (int token = 0; token < size; token++) {
            entries[token] = slots[(int) tokens.hash(token) & (slots.length - 1)];
        }
        for (int token = 0; token < size; token++) {
            long difference = values[entries[token]] ^ tokens.hash(token);
            entries[token] &= (int) (~(difference | -difference) >> 63);
        }
        for (int token = 0; token < size; token++) {
            if (entries[token] == 0) {
                entries[token] = find(tokens.hash(token));
            }
        }
    }

    private int slot(long hash) {
        int mask = slots.length - 1;
        int slot = (int) hash & mask;
        while (slots[slot] != 0 && values[slots[slot]] != hash) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private int add(long hash, int slot) {
        int entry = end;
        values[entry] = hash;
        slots[slot] = entry;
        end += SIZE;
        if (end == values.length) {
            values = Arrays.copyOf(values, Math.multiplyExact(2, end));
            rebuildSlots(2 * slots.length);
        }
        return entry;
    }

    /** Declares the table that a field is filled from, and forgets the values from any other. */
    @SuppressWarnings("ReferenceEquality") // tables have no other equality
    public void use(Field field, Object table) {
        if (sources[field.ordinal()] != table) {
            sources[field.ordinal()] = table;
            for (int entry = SIZE; entry < end; entry += SIZE) {
                set(entry, field, UNKNOWN);
            }
        }
    }

    /** Returns the value of a field, or {@link #UNKNOWN}. */
    public long get(int entry, Field field) {
        return values[entry + FIELDS + field.ordinal()];
    }

    public void set(int entry, Field field, long value) {
        values[entry + FIELDS + field.ordinal()] = value;
    }

    /** Returns the row that {@link #setRow} has stored. */
    public int row(int entry, Field field) {
        return (int) get(entry, field) - 2;
    }

    /** Fills a field with a row, or with -1 for a word that has none. */
    public void setRow(int entry, Field field, int row) {
        set(entry, field, row + 2L);
    }

    /** Appends a row to a list that all entries share. A field can refer to a range of it. */
    public void listRow(int row) {
        if (rowCount == rows.length) {
            rows = Arrays.copyOf(rows, 2 * rowCount + INITIAL_ENTRIES);
        }
        rows[rowCount++] = row;
    }

    public int listedRows() {
        return rowCount;
    }

    public int listedRow(int index) {
        return rows[index];
    }

    /** Starts to number the entries from 0 again. */
    public void startNumbering() {
        firstNumber += numbered;
        numbered = 0;
    }

    /** Returns the number of an entry. One that has none yet gets the next. */
    public int number(int entry) {
        long stored = values[entry + NUMBER] - firstNumber;
        // Whether a word is new is unpredictable, so a mask takes the place of a branch.
        int isNew = (int) (stored >> 63);
        int number = ((int) stored & ~isNew) | (numbered & isNew);
        values[entry + NUMBER] = firstNumber + number;
        numbered -= isNew;
        return number;
    }

    /** Returns how many entries have a number. */
    public int numbered() {
        return numbered;
    }
}
