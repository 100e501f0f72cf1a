/**
 * Measures cleaning on the output of real scrapers. Internal: may change in any release.
 *
 * <p>{@code ScraperBenchmark} cleans a {@code ScraperCorpus} and gives each text a {@code TextScore}. {@code
 * ScraperReport} lays out the tables.
 */
@NullMarked
package org.parasift.bench.internal.scrapers;

import org.jspecify.annotations.NullMarked;
