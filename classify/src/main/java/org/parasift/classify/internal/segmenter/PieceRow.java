package org.parasift.classify.internal.segmenter;

/**
 * A piece of a divided paragraph, for training the trees that score pieces.
 *
 * @param features the values of {@link PieceColumns#NAMES}
 * @param start the offset in the article's text
 * @param end the end offset, exclusive
 * @param isTied whether the piece is kept or dropped together with the previous one
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PieceRow(float[] features, Piece.Kind kind, int start, int end, boolean isTied) {}
