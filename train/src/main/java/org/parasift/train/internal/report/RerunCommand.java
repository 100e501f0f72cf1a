package org.parasift.train.internal.report;

/**
 * The command that a {@link CleaningReport} shows for correcting the result.
 *
 * @param line the command in shell syntax, without a topic threshold; the page appends its options
 * @param keepFile the name under which the page saves the ids of the articles to keep
 * @param dropFile the same for the articles that are marked as off-topic
 * @param customThreshold whether the run's topic threshold was given as an option
 * @param caveat what the user must do before running the command, or an empty string
 */
public record RerunCommand(String line, String keepFile, String dropFile, boolean customThreshold, String caveat) {}
