package org.parasift.bench.report;

import java.util.List;

/**
 * One of the results that lead the {@link IndexPage}. Backticks in its texts mark code.
 *
 * @param report the source of the figures
 * @param metric what the figures measure, and on which data, as a sentence
 * @param caveats the biases and uncertainties of the figures, a sentence each
 * @param command the command that reproduces the figures
 * @param requirements the data and programs that the command needs, as a sentence
 */
record Headline(
        String title,
        StoredReport report,
        String metric,
        Figure ours,
        Figure baseline,
        List<String> caveats,
        String command,
        String requirements) {
    /**
     * The result of one system.
     *
     * @param tradeOff the second measure that the value must be read with, or empty
     */
    record Figure(String system, String value, String tradeOff) {}

    Headline {
        caveats = List.copyOf(caveats);
    }
}
