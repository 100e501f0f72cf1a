package org.parasift.classify.internal.format;

import java.io.IOException;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.learned.LineMemory;

/** Reads and writes the {@code LEXI} and {@code LINE} sections, which hold the lexicon and the line memory. */
public final class MemorySections {
    private MemorySections() {}

    public static void writeLexicon(Lexicon lexicon, ModelWriter to) throws IOException {
        to.writeInt(lexicon.dimensions());
        to.writeFloat(lexicon.unknownIdf());
        to.writeInt(lexicon.size());
        to.writeEach(lexicon.size(), i -> to.writeLong(lexicon.key(i)));
        to.writeEach(lexicon.size(), i -> to.writeFloat(lexicon.idf(i)));
        to.writeEach(lexicon.size(), i -> to.writeFloat(lexicon.scale(i)));
        to.writeEach(lexicon.size(), i -> to.write(lexicon.vector(i)));
    }

    public static Lexicon readLexicon(ModelReader from) {
        int dimensions = from.readCount(0, "dimensions");
        float unknownIdf = from.readFloats(1, "idf of unknown words")[0];
        int size = from.readCount(16L + dimensions, "words");
        return Lexicon.of(
                dimensions,
                unknownIdf,
                from.readLongs(size, "word keys"),
                from.readFloats(size, "word idf"),
                from.readFloats(size, "word scales"),
                from.readBytes((long) size * dimensions, "word vectors"));
    }

    public static void writeMemory(LineMemory memory, ModelWriter to) throws IOException {
        to.writeInt(memory.size());
        to.writeEach(memory.size(), i -> to.writeLong(memory.key(i)));
        to.writeEach(memory.size(), i -> to.writeInt(memory.articles(i)));
        to.writeEach(memory.size(), i -> to.writeInt(memory.sites(i)));
    }

    public static LineMemory readMemory(ModelReader from) {
        int size = from.readCount(16, "lines");
        return LineMemory.of(
                from.readLongs(size, "line keys"),
                from.readInts(size, "line articles"),
                from.readInts(size, "line sites"));
    }
}
