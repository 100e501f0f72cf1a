package org.parasift.classify.behaviour;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Outcome;
import org.parasift.classify.internal.cleaning.CleaningResult;

/** Cleans samples and counts the mistakes. A line that is only partly removed is neither kept nor removed. */
final class Checks {
    private enum Effect {
        KEPT,
        CUT,
        REMOVED
    }

    private final ArticleCleaner cleaner;
    private final Map<Sample, List<Effect>> cache = new LinkedHashMap<>();

    Checks(ArticleCleaner cleaner) {
        this.cleaner = cleaner;
    }

    /** Checks each story line. */
    Result keeps(String name, double rate, List<Sample> samples) {
        return checkLines(name, Goal.KEEP_STORY, rate, samples);
    }

    /** Checks each boilerplate line. */
    Result removes(String name, double rate, List<Sample> samples) {
        return checkLines(name, Goal.REMOVE_BOILERPLATE, rate, samples);
    }

    /** Checks each text, which fails if any of its lines does. */
    Result cleans(String name, Goal goal, double rate, List<Sample> samples) {
        List<String> failures = new ArrayList<>();
        for (Sample sample : samples) {
            Stream.of(Goal.values())
                    .flatMap(each -> checkLines(name, each, 1, List.of(sample)).failures().stream())
                    .findFirst()
                    .ifPresent(failures::add);
        }
        return new Result(name, goal, rate, samples.size(), failures);
    }

    /** Checks the outcome of each text. */
    Result reportsErrorPages(String name, double rate, List<Sample> samples) {
        List<String> failures = new ArrayList<>();
        for (Sample sample : samples) {
            CleanedArticle cleaned = cleaner.clean(sample.text());
            if (cleaned.outcome() != Outcome.ERROR_PAGE || !cleaned.text().isEmpty()) {
                failures.add(cleaned.outcome() + ": " + describe(sample, 0));
            }
        }
        return new Result(name, Goal.REMOVE_BOILERPLATE, rate, samples.size(), failures);
    }

    /** Checks each pair of texts, which fails if any line that the goal is about gets another decision. */
    Result invariant(String name, Goal goal, double rate, List<Samples.Variation> variations) {
        List<String> failures = new ArrayList<>();
        for (Samples.Variation variation : variations) {
            List<Effect> before = effects(variation.original());
            List<Effect> after = effects(variation.changed());
            for (int i : checkedLines(variation.original(), goal)) {
                if (before.get(i) != after.get(i)) {
                    failures.add(before.get(i) + ", then " + after.get(i) + ": " + describe(variation.changed(), i));
                    break;
                }
            }
        }
        return new Result(name, goal, rate, variations.size(), failures);
    }

    private Result checkLines(String name, Goal goal, double rate, List<Sample> samples) {
        Effect expected = goal == Goal.KEEP_STORY ? Effect.KEPT : Effect.REMOVED;
        List<String> failures = new ArrayList<>();
        int total = 0;
        for (Sample sample : samples) {
            List<Effect> effects = effects(sample);
            for (int i : checkedLines(sample, goal)) {
                total++;
                if (effects.get(i) != expected) {
                    failures.add(effects.get(i) + ": " + describe(sample, i));
                }
            }
        }
        return new Result(name, goal, rate, total, failures);
    }

    private static int[] checkedLines(Sample sample, Goal goal) {
        return IntStream.range(0, sample.size())
                .filter(i -> !sample.lines().get(i).startsWith(Sample.ANY))
                .filter(i -> sample.lines().get(i).startsWith(Sample.DROP) == (goal == Goal.REMOVE_BOILERPLATE))
                .toArray();
    }

    private List<Effect> effects(Sample sample) {
        return cache.computeIfAbsent(sample, this::clean);
    }

    private List<Effect> clean(Sample sample) {
        String text = sample.text();
        BitSet removed = CleaningResult.of(cleaner.clean(text)).removedOffsets();
        List<Effect> effects = new ArrayList<>();
        int start = 0;
        for (String line : sample.lines()) {
            int end = start + Sample.withoutPrefix(line).length();
            boolean anyKept = false;
            boolean anyRemoved = false;
            for (int i = start; i < end; i++) {
                if (Character.isLetterOrDigit(text.charAt(i))) {
                    anyKept |= !removed.get(i);
                    anyRemoved |= removed.get(i);
                }
            }
            effects.add(!anyRemoved ? Effect.KEPT : anyKept ? Effect.CUT : Effect.REMOVED);
            start = end + sample.separator().length();
        }
        return effects;
    }

    private static String describe(Sample sample, int line) {
        return Sample.withoutPrefix(sample.lines().get(line)).strip() + " [" + sample.name() + "]";
    }
}
