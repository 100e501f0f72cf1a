package org.parasift.builder.topic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.LanguageGroup;
import org.parasift.train.internal.settings.Settings;

/**
 * Selects the built-in topic model's margins from the out-of-fold log-odds of on-topic articles. See
 * builder/docs/methods.md.
 *
 * <p>No language has enough articles to locate its lowest scores. So each contributes only an offset from its mean, and the
 * lowest scores of all languages together set a common margin.
 */
final class LanguageMargins {
    /** The members of a group share their articles, and a text that could be in any of them gets their largest margin. */
    private static final List<LanguageGroup> RELATIVES =
            List.of(LanguageGroup.parse("id+ms"), LanguageGroup.parse("sr+hr+bs"));

    /** The log-odds of an on-topic article, from weights that were fitted without it. */
    record Score(String language, double logit) {}

    private LanguageMargins() {}

    /** Returns the languages other than English that the settings list. */
    static List<String> languages(Settings settings) {
        return Stream.concat(settings.list("topic.languages").stream(), settings.list("topic.extra-languages").stream())
                .filter(language -> !language.equals(LanguageDetector.ENGLISH))
                .distinct()
                .toList();
    }

    /** Returns the margin of each of the {@link #languages}, and of each group of relatives among them. Requires a score. */
    static SortedMap<String, Double> select(List<Score> scores, Settings settings) {
        List<String> languages = languages(settings);
        Map<String, Double> offsets = new HashMap<>();
        int priorArticles = settings.integer("topic.margins.prior-articles");
        languages.forEach(language -> offsets.put(language, offset(language, scores, priorArticles)));
        double common = commonMargin(scores, offsets, settings);

        SortedMap<String, Double> margins = new TreeMap<>();
        List<String> extra = settings.list("topic.extra-languages");
        double extraMargin = settings.number("topic.margins.extra-margin");
        offsets.forEach((language, offset) ->
                margins.put(language, common + offset + (extra.contains(language) ? extraMargin : 0)));
        for (LanguageGroup group : RELATIVES) {
            if (languages.containsAll(group.members())) {
                for (String member : group.members()) {
                    margins.merge(group.code(), margins.getOrDefault(member, common), Math::max);
                }
            }
        }
        return margins;
    }

    /** Returns how far a language scores below the mean of all, shrunk towards 0. Easy articles must not lower a margin. */
    private static double offset(String language, List<Score> scores, int priorArticles) {
        List<String> pooled = RELATIVES.stream()
                .map(LanguageGroup::members)
                .filter(members -> members.contains(language))
                .findFirst()
                .orElse(List.of(language));
        double mean = scores.stream().mapToDouble(Score::logit).average().orElseThrow();
        List<Score> own =
                scores.stream().filter(score -> pooled.contains(score.language)).toList();
        double shortfall = own.stream().mapToDouble(score -> mean - score.logit).sum();
        return Math.max(0, shortfall / (own.size() + priorArticles));
    }

    private static double commonMargin(List<Score> scores, Map<String, Double> offsets, Settings settings) {
        double[] sorted = scores.stream()
                .mapToDouble(score -> score.logit + offsets.getOrDefault(score.language, 0.0))
                .sorted()
                .toArray();
        int kept = (int) Math.ceil(settings.number("topic.margins.recall") * sorted.length);
        double threshold = settings.number("topic.drop-threshold");
        double margin = StrictMath.log(threshold / (1 - threshold)) - sorted[sorted.length - kept];
        // With a threshold of 0 or 1, no margin changes what is dropped.
        return Double.isFinite(margin) ? Math.max(0, margin) : 0;
    }
}
