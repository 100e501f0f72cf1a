package org.parasift.features.internal.vectors;

/** Receives the entries of {@link Subwords} that are found in a text. */
public interface SubwordSink {
    /**
     * Receives one occurrence of an entry.
     *
     * @param row the entry's row
     * @param start the offset of the word that contains it, or of the entry itself in Chinese and Japanese
     * @param end the end of that range, exclusive
     */
    void accept(int row, int start, int end);
}
