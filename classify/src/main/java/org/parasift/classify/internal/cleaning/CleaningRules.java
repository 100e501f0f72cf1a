package org.parasift.classify.internal.cleaning;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/**
 * The options of a cleaner that are not those of its classifier.
 *
 * @param phrases the phrases that override the model
 * @param keepAtLeast the minimum fraction of characters that must remain
 * @param exempt tests whether an article with a given title and fields is exempt from the topic filter
 * @param excluded tests whether an article is off-topic whatever the model and the other rules say
 * @param wholeLines whether only complete lines are removed
 */
public record CleaningRules(
        PhraseRules phrases,
        double keepAtLeast,
        BiPredicate<Article, String> exempt,
        Predicate<Article> excluded,
        boolean wholeLines) {
    /** Follows the model. */
    public static final CleaningRules NONE =
            new CleaningRules(PhraseRules.NONE, 0, (article, header) -> false, article -> false, false);

    public CleaningRules keeping(List<String> more) {
        return with(new PhraseRules(concat(phrases.keep, more), phrases.drop));
    }

    public CleaningRules dropping(List<String> more) {
        return with(new PhraseRules(phrases.keep, concat(phrases.drop, more)));
    }

    private CleaningRules with(PhraseRules other) {
        return new CleaningRules(other, keepAtLeast, exempt, excluded, wholeLines);
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    public CleaningRules keepingAtLeast(double fraction) {
        return new CleaningRules(phrases, fraction, exempt, excluded, wholeLines);
    }

    public CleaningRules inWholeLines() {
        return new CleaningRules(phrases, keepAtLeast, exempt, excluded, true);
    }

    /** Exempts the articles that meet a condition from the topic filter. */
    public CleaningRules exemptingIf(Predicate<Article> condition) {
        return exempting((article, header) -> condition.test(article));
    }

    /** Exempts the articles whose text, title or exported fields contain a phrase from the topic filter. */
    public CleaningRules exemptingWith(List<String> wanted) {
        PhraseRules rules = new PhraseRules(wanted, List.of());
        return exempting(
                (article, header) -> rules.matches(ParagraphSplitter.split("", header)) || rules.matches(article));
    }

    private CleaningRules exempting(BiPredicate<Article, String> more) {
        return new CleaningRules(phrases, keepAtLeast, exempt.or(more), excluded, wholeLines);
    }

    /** Removes the articles that meet a condition as off-topic. */
    public CleaningRules excludingIf(Predicate<Article> condition) {
        return new CleaningRules(phrases, keepAtLeast, exempt, excluded.or(condition), wholeLines);
    }
}
