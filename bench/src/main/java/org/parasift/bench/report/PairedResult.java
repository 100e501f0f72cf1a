package org.parasift.bench.report;

/**
 * Parasift and one baseline on the same input, in alternating runs.
 *
 * @param group the {@linkplain Measurement#group group} of the measurements from the same runs
 * @param setting completes "How long does cleaning take", such as {@code from the shell}
 * @param input the size of the input, such as {@code 200 articles}
 * @param baseline the baseline's display name
 * @param ours Parasift's medians
 * @param theirs the baseline's medians
 * @param time the ratio of Parasift's time to the baseline's
 * @param rounds the number of runs of each
 */
public record PairedResult(
        String group, String setting, String input, String baseline, Usage ours, Usage theirs, Ratio time, int rounds) {
    /**
     * The resources that a whole process uses.
     *
     * @param peakBytes the peak resident memory of its process tree, or 0 if unavailable
     */
    public record Usage(double seconds, long peakBytes) {}
}
