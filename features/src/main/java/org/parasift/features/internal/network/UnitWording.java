package org.parasift.features.internal.network;

import static org.parasift.features.internal.hash.FeatureKeys.mix;

/** Derives the hashed features and the shape of a unit from its symbols. */
final class UnitWording {
    /** The symbols at the start and the end of a unit that are in the bag of words. */
    private static final int FIRST_WORDS = 48;

    private static final int LAST_WORDS = 16;
    private static final int EDGE_WORDS = 3;
    private static final int EDGE_SHAPES = 5;

    /** A word has up to three features, and each edge also has a pair of words. */
    static final int MAX_FEATURES = 3 * (FIRST_WORDS + LAST_WORDS) + 2 * (EDGE_WORDS + 1) + 2 * EDGE_SHAPES;

    // Each kind of feature has its own keys.
    private static final long WORD = 1;
    private static final long STEM = 2;
    private static final long FIRST = 10;
    private static final long LAST = 20;
    private static final long FIRST_SHAPE = 30;
    private static final long LAST_SHAPE = 40;

    private UnitWording() {}

    static void encode(Symbols symbols, EncodedUnit unit) {
        int head = Math.min(symbols.size, FIRST_WORDS);
        int size = addWords(symbols, 0, head, unit, 0);
        unit.setSize(addWords(symbols, Math.max(head, symbols.size - LAST_WORDS), symbols.size, unit, size));
        unit.endBag(EncodedUnit.WORDS);
        addEdges(symbols, unit);
        unit.endBag(EncodedUnit.EDGES);
        addShapes(symbols, unit);
        unit.endBag(EncodedUnit.SHAPES);
        countShapes(symbols, unit);
    }

    /** Writes features from an index on, and returns the index after them. */
    private static int addWords(Symbols symbols, int from, int to, EncodedUnit unit, int first) {
        int size = first;
        long previous = 0;
        int previousStart = 0;
        for (int i = from; i < to; i++) {
            int start = symbols.starts[i];
            int end = symbols.ends[i];
            long key = symbols.keys[i];
            long stem = symbols.stems[i];
            int stems = symbols.countLongerThanStem(i);
            if (i > from) {
                unit.put(size++, mix(previous, key), previousStart, end);
            }
            previous = mix(WORD, key);
            previousStart = start;
            unit.put(size, previous, start, end);
            unit.put(size + 1, mix(STEM, stem), start, end); // the next feature overwrites the stem of a short word
            size += 1 + stems;
        }
        return size;
    }

    private static void addEdges(Symbols symbols, EncodedUnit unit) {
        int last = symbols.size - 1;
        for (int i = 0; i < Math.min(EDGE_WORDS, symbols.size); i++) {
            unit.add(mix(FIRST + i, symbols.keys[i]), symbols.starts[i], symbols.ends[i]);
            unit.add(mix(LAST + i, symbols.keys[last - i]), symbols.starts[last - i], symbols.ends[last - i]);
        }
        if (last > 0) {
            unit.add(mix(mix(FIRST, symbols.keys[0]), symbols.keys[1]), symbols.starts[0], symbols.ends[1]);
            long pair = mix(mix(LAST, symbols.keys[last]), symbols.keys[last - 1]);
            unit.add(pair, symbols.starts[last - 1], symbols.ends[last]);
        }
    }

    private static void addShapes(Symbols symbols, EncodedUnit unit) {
        for (int i = 0; i < EDGE_SHAPES && i < symbols.size + 2; i++) {
            unit.add(shapeTrigram(FIRST_SHAPE, symbols, i - 2), 0, 0);
            unit.add(shapeTrigram(LAST_SHAPE, symbols, symbols.size - 1 - i), 0, 0);
        }
    }

    private static long shapeTrigram(long seed, Symbols symbols, int first) {
        long key = mix(seed, seed + 1);
        for (int i = first; i < first + 3; i++) {
            key = mix(key, i >= 0 && i < symbols.size ? symbols.shapes[i] : 0);
        }
        return key;
    }

    private static void countShapes(Symbols symbols, EncodedUnit unit) {
        int capitalized = symbols.count(Symbols.CAPITALIZED);
        int upperCase = symbols.count(Symbols.UPPER_CASE);
        int withoutCase = symbols.count(Symbols.WITHOUT_CASE);
        int words = capitalized + upperCase + withoutCase + symbols.count(Symbols.LOWER_CASE);
        int numbers = symbols.count(Symbols.NUMBER);
        double all = Math.max(1, symbols.size);
        unit.set(Input.SHAPE_LENGTH, Scales.log(symbols.length, 1000) / 3 - 1.3);
        unit.set(Input.SHAPE_WORDS, Scales.log(words, 150) / 2 - 1);
        unit.set(Input.SHAPE_CAPITALIZED, capitalized / (words + 1.0));
        unit.set(Input.SHAPE_UPPER_CASE, upperCase / (words + 1.0));
        unit.set(Input.SHAPE_WITHOUT_CASE, withoutCase / (words + 1.0));
        unit.set(Input.SHAPE_PUNCTUATION, (symbols.size - words - numbers) / all);
        unit.set(Input.SHAPE_NUMBERS, numbers / all);
        unit.set(Input.SHAPE_ENDS_SENTENCE, endsSentence(symbols));
        unit.set(Input.SHAPE_SENTENCES, Scales.log(symbols.count('.'), 8));
        unit.set(Input.SHAPE_QUOTES, Math.min(1, symbols.count('"') / 2.0));
        unit.set(Input.SHAPE_COMMAS, Math.min(1, symbols.count(',') / 3.0));
    }

    private static boolean endsSentence(Symbols symbols) {
        int last = symbols.size - 1;
        while (last >= 0 && "\"')".indexOf(symbols.shapes[last]) >= 0) {
            last--;
        }
        return last >= 0 && ".!?".indexOf(symbols.shapes[last]) >= 0;
    }
}
