package org.parasift.classify.behaviour;

import java.util.List;
import java.util.Locale;

/**
 * Reports how a model does on one behaviour.
 *
 * @param name the behaviour
 * @param goal whether it is about the story or about boilerplate
 * @param requiredRate the fraction of the checks that must pass
 * @param total the number of checks
 * @param failures one description per failed check
 */
public record Result(String name, Goal goal, double requiredRate, int total, List<String> failures) {
    public Result {
        failures = List.copyOf(failures);
    }

    public int passed() {
        return total - failures.size();
    }

    public double rate() {
        return (double) passed() / total;
    }

    public boolean isMet() {
        return rate() >= requiredRate;
    }

    public String summary() {
        return String.format(
                Locale.ROOT,
                "%s (%s): %d of %d, %.1f%%, requires %.0f%%",
                name,
                goal,
                passed(),
                total,
                100 * rate(),
                100 * requiredRate);
    }
}
