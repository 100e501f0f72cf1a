package org.parasift.cli.internal.explain;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Explanation;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.cli.common.options.WholeLinesOption;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.Article;

/**
 * Explains an article on one screen, with two lines for the topic and for each paragraph. Of a long article, it shows
 * the paragraphs that lose text first.
 *
 * @param isCleaner whether the model is meant to remove text; otherwise it has no decisions to show
 * @param width the maximum length of a line
 */
public record ArticleSummary(
        ParagraphClassifier classifier, boolean isCleaner, WholeLinesOption wholeLines, int width) {
    private static final int PARAGRAPHS = 8;
    private static final String BIAS = "bias";
    private static final String INDENT = "     ";

    /** Returns the summary of an article, followed by a blank line. */
    public String of(InputDocument.Text document) {
        Article article = document.article();
        CleaningResult cleaned = CleaningResult.of(document.clean(wholeLines.applyTo(ArticleCleaner.of(classifier))));
        ArticleScoring scoring = cleaned.scoring();
        Optional<Topic> topic = cleaned.topic();
        StringBuilder text = new StringBuilder(line(document.id()
                + topic.map(found -> " (topic: " + describe(found) + ")").orElse("")));
        if (topic.isPresent() && topic.get().probability().isPresent()) {
            String name = NewsModel.topicOf(scoring.model()).orElseThrow().name();
            text.append(detail(ContributionList.inLine(scoring.topicReasons(), name, room())));
        }
        Map<Integer, List<RemovedSpan>> removed = cleaned.removed().stream()
                .filter(_ -> isCleaner)
                .collect(
                        Collectors.groupingBy(span -> span.verdict().paragraph().index()));
        int all = article.paragraphs().size();
        List<Integer> shown = IntStream.range(0, all)
                .boxed()
                .sorted(Comparator.comparing(index -> !removed.containsKey(index)))
                .limit(PARAGRAPHS)
                .sorted()
                .toList();
        for (int index : shown) {
            Verdict verdict = cleaned.verdicts().get(index);
            text.append(line(String.format(
                    Locale.ROOT,
                    "%3d  %s%s %s  %s",
                    index,
                    isCleaner ? String.format(Locale.ROOT, "%-6s  ", verdict.decision()) : "",
                    verdict.label(),
                    NumberFormats.score(verdict.probability()),
                    article.text(index))));
            String reason = isCleaner ? reason(cleaned, index, removed.getOrDefault(index, List.of())) : "";
            // The paragraph's own features do not explain a template, or an article that the topic filter drops.
            boolean isOverruled =
                    verdict.basis() == Basis.TEMPLATE || (topic.isPresent() && verdict.basis() == Basis.SUBJECT);
            text.append(detail(isOverruled ? reason : withFeatures(reason, scoring.explanation(index))));
        }
        if (shown.size() < all) {
            long others = removed.keySet().stream()
                    .filter(index -> !shown.contains(index))
                    .count();
            String effect = others == 0 ? ", which clean keeps" : "; clean removes text from " + others;
            text.append(detail(
                    "and " + NumberFormats.count(all - shown.size(), "other paragraph") + (isCleaner ? effect : "")));
        }
        return text.append('\n').toString();
    }

    private String describe(Topic topic) {
        if (topic.probability().isEmpty()) {
            return topic.status().field();
        }
        return topic.status().field() + ", probability "
                + NumberFormats.score(topic.probability().getAsDouble())
                + (classifier.model().judgesSubject() ? "" : "; the topic filter is disabled");
    }

    private static String reason(CleaningResult cleaned, int index, List<RemovedSpan> removed) {
        if (removed.isEmpty()) {
            return cleaned.decisionReason(index).orElse("");
        }
        String first = removed.getFirst().reason();
        return cleaned.verdicts().get(index).decision() == Decision.DROP
                ? first
                : NumberFormats.count(removed.size(), "segment") + " removed: " + first;
    }

    /** Appends the strongest features that support the predicted label. */
    private String withFeatures(String reason, Explanation why) {
        String start = reason.isEmpty() ? "" : reason + "; ";
        double direction = why.label().equals(why.verdict().label()) ? 1 : -1;
        List<Reason> supporting = why.strongest(why.reasons().size()).stream()
                .filter(one ->
                        one.contribution() * direction > 0 && !one.feature().equals(BIAS))
                .toList();
        String features = ContributionList.inLine(supporting, why.label(), room() - start.length());
        return features.isEmpty() ? reason : start + features;
    }

    private int room() {
        return width - INDENT.length();
    }

    private String detail(String text) {
        return text.isEmpty() ? "" : line(INDENT + text);
    }

    /** Cuts a text to one line. */
    private String line(String text) {
        String flat = text.replaceAll("\\R|\\t", " ");
        boolean fits = flat.codePointCount(0, flat.length()) <= width;
        return (fits ? flat : flat.substring(0, flat.offsetByCodePoints(0, width - 1)) + "…") + "\n";
    }
}
