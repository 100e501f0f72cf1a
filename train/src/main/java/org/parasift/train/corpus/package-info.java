/**
 * Reads labelled data and splits it into folds. Start with {@link org.parasift.train.corpus.CorpusReader}, which returns a
 * {@link org.parasift.train.corpus.Corpus} or throws an {@link org.parasift.train.corpus.InputException} with the file,
 * line and value. {@link org.parasift.train.corpus.Split} creates cross-validation folds that share no article,
 * near-duplicate or, optionally, site.
 */
@NullMarked
package org.parasift.train.corpus;

import org.jspecify.annotations.NullMarked;
