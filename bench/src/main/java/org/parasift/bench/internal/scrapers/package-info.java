/**
 * Measures cleaning on the output of real scrapers. Internal: may change in any release.
 *
 * <p>{@code ScraperBenchmark} cleans a {@code ScraperCorpus}. {@code StoryCounter} aligns a text with its page's ground
 * truth, {@code TextScore} compares the counts before and after cleaning, and {@code ScraperReport} lays out the tables.
 */
@NullMarked
package org.parasift.bench.internal.scrapers;

import org.jspecify.annotations.NullMarked;
