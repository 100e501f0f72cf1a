package org.parasift.train.internal.labelling;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Explanation;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.report.Context;
import org.parasift.train.internal.report.FeatureDescriptions;

/** A model's suggested labels for the paragraphs of an article, with brief reasons. */
final class Suggestions {
    /** A paragraph is shown as uncertain if both labels have at least this probability. */
    private static final double DOUBT = 0.1;

    private static final int MAX_REASONS = 2;
    private static final int MAX_QUOTE = 40;
    private static final String SPAM = "spam";
    private static final String ON_TOPIC = "on-topic";

    /** Precedes the reason of a site template in the name of its feature. */
    private static final String TEMPLATE = "template:";

    private static final Context CONTEXT = new Context(Suggestions::beginning);

    private Suggestions() {}

    /**
     * Adds the suggestions to an article's JSON. In an off-topic article, {@code own} applies if the story is kept. Each
     * paragraph's {@code story} is the label that it gets if the article is marked as relevant.
     */
    static void addTo(ObjectNode json, ParagraphClassifier classifier, ArticleInput input) {
        List<Verdict> verdicts = classifier.classify(input);
        boolean offTopic =
                verdicts.stream().anyMatch(verdict -> isDropped(verdict) && verdict.basis() == Basis.SUBJECT);
        boolean unsupported =
                verdicts.stream().allMatch(verdict -> verdict.basis().isUnreadable());
        json.put("offTopic", offTopic).put("unsupported", unsupported);
        IntFunction<List<String>> around = CONTEXT.of(input.article());
        for (Explanation own : classifier.anyTopic().explain(input)) {
            int index = own.verdict().paragraph().index();
            ObjectNode to = (ObjectNode) json.get("paragraphs").get(index);
            put(own.verdict(), reason(own, around), offTopic ? to.putObject("own") : to);
            to.put("story", isDropped(own.verdict()) ? SPAM : ON_TOPIC);
            if (offTopic) {
                put(verdicts.get(index), "the article appears to be off-topic", to);
            }
        }
    }

    /**
     * Counts a paragraph that is labelled as spam as {@code story} if the original model keeps it. The adapted model has
     * learned from that label, so it no longer finds a story that was dropped by mistake.
     */
    static void addDroppedStory(ObjectNode json, ParagraphClassifier original, List<Example> rows) {
        List<Example> dropped =
                rows.stream().filter(row -> row.label().equals(SPAM)).toList();
        if (dropped.isEmpty()) {
            return;
        }
        List<Verdict> verdicts = original.anyTopic().classify(rows.getFirst().input());
        for (Example row : dropped) {
            if (!isDropped(verdicts.get(row.paragraph()))) {
                ((ObjectNode) json.get("paragraphs").get(row.paragraph())).put("story", ON_TOPIC);
            }
        }
    }

    private static void put(Verdict verdict, String reason, ObjectNode to) {
        double spam = verdict.probability(SPAM);
        to.put("proposed", isDropped(verdict) ? SPAM : ON_TOPIC)
                .put("probability", isDropped(verdict) ? spam : 1 - spam)
                .put("doubt", Math.min(spam, 1 - spam) >= DOUBT)
                .put("reason", reason);
    }

    private static boolean isDropped(Verdict verdict) {
        return verdict.decision() == Decision.DROP;
    }

    /** Names the strongest feature families and, for a dropped paragraph, describes its surroundings. */
    private static String reason(Explanation why, IntFunction<List<String>> around) {
        Optional<String> template = why.reasons().stream()
                .map(Reason::feature)
                .filter(feature -> feature.startsWith(TEMPLATE))
                .findFirst();
        if (template.isPresent()) {
            return template.get().substring(TEMPLATE.length());
        }
        boolean drop = isDropped(why.verdict());
        double side = why.label().equals(SPAM) == drop ? 1 : -1;
        String families = why.strongest(why.reasons().size()).stream()
                .filter(reason ->
                        side * reason.contribution() > 0 && !reason.feature().equals("bias"))
                .map(reason -> FeatureDescriptions.subject(reason.feature()))
                .distinct()
                .limit(MAX_REASONS)
                .collect(Collectors.joining(" and "));
        List<String> seen = drop ? around.apply(why.verdict().paragraph().index()) : List.of();
        return Stream.concat(Stream.of(families).filter(of -> !of.isEmpty()).map("based on "::concat), seen.stream())
                .limit(MAX_REASONS)
                .collect(Collectors.joining("; "));
    }

    private static String beginning(Article article, int paragraph) {
        String text = article.text(paragraph);
        return "“" + (text.length() > MAX_QUOTE ? text.substring(0, MAX_QUOTE) + "…" : text) + "”";
    }
}
