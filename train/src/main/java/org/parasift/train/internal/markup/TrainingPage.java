package org.parasift.train.internal.markup;

/**
 * The labelled rows of a real or synthetic page.
 *
 * @param source what the page was made from; a real page and its synthetic variants share it
 * @param story whether each block is story text
 * @param weights the weight of each block; 0 excludes it
 */
@SuppressWarnings("ArrayRecordComponent") // package-private and never compared
record TrainingPage<T>(T source, String site, MarkupRows rows, boolean[] story, double[] weights) {}
