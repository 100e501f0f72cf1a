package org.parasift.classify.internal.segmenter;

/**
 * A segment of a divided paragraph, for training the trees that score segments.
 *
 * @param features the values of {@code PieceColumns.NAMES}
 * @param start the offset in the article's text
 * @param end the end offset, exclusive
 * @param isTied whether the segment is kept or dropped together with the previous one
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PieceRow(float[] features, Segment.Kind kind, int start, int end, boolean isTied) {}
