/**
 * The words that speak most for each label of a model. {@link StrongestTerms} holds the ranking that training stores, and
 * {@link WeightRanking} makes one for a model without it. Rankings read a linear model through {@link KeyWeights}.
 */
@NullMarked
package org.parasift.classify.internal.parts.words;

import org.jspecify.annotations.NullMarked;
