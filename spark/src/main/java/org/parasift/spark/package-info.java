/**
 * Parasift on Apache Spark. {@link org.parasift.spark.ClassifyCorpus} classifies a corpus of files, and
 * {@link org.parasift.spark.SqlFunctions} and {@link org.parasift.spark.ParagraphTransformer} classify columns of a {@code Dataset}.
 * All use {@code RowClassifier}.
 */
@NullMarked
package org.parasift.spark;

import org.jspecify.annotations.NullMarked;
