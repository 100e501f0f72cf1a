/**
 * Data as people have it, read in one way by everything that reads. Start with {@link org.parasift.train.io.DataReader},
 * which gives the records of a file: {@link org.parasift.train.io.TableReader} those of a table,
 * {@link org.parasift.train.io.JsonReader} those of JSON. {@link org.parasift.train.io.Field} lists what a record can tell
 * and under which names. {@link org.parasift.train.io.Decompression} opens what is packed,
 * {@link org.parasift.train.io.EncodedInput} and {@link org.parasift.train.io.TextDecoder} find the character set. What is
 * written goes through {@link org.parasift.train.io.AtomicFile} and {@link org.parasift.train.io.JsonWriter}.
 */
@NullMarked
package org.parasift.train.io;

import org.jspecify.annotations.NullMarked;
