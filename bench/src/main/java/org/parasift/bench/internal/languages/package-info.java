/** Measures language identification. Start with {@code LanguageIdBenchmark}. Internal: may change in any release. */
@NullMarked
package org.parasift.bench.internal.languages;

import org.jspecify.annotations.NullMarked;
