/**
 * Reproducible benchmark inputs. {@link BenchText} lists the kinds of text, and {@code MarkovText} generates them
 * from small samples. {@link TaskInput} writes labelled data and other files.
 */
@NullMarked
package org.parasift.bench.text;

import org.jspecify.annotations.NullMarked;
