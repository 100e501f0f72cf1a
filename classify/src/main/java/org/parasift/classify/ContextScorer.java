package org.parasift.classify;

/** Keeps the released signature of {@code Scorer.Scratch}. The implementation is {@code internal.score.ContextScorer}. */
interface ContextScorer {}
