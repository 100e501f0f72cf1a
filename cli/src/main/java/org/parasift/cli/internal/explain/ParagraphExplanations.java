package org.parasift.cli.internal.explain;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Template;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.cleaning.CleaningRules;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.cli.common.options.WholeLinesOption;
import org.parasift.cli.output.Figures;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.predictions.DetailedRecords;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.train.internal.report.Context;

/** Explains an article's topic, and the predictions for its paragraphs and segments. */
public final class ParagraphExplanations {
    /** What each score of {@link Link#EITHER} detects. */
    private static final List<String> TAKEN_FOR =
            List.of("boilerplate", "text from another article", "an off-topic article");

    private final Context context = new Context();
    private final ParagraphClassifier classifier;
    private final boolean isCleaner;
    private final WholeLinesOption wholeLines;
    private final @Nullable Integer paragraph;
    private final ContributionList contributions;
    private final ContributionList topicWords;

    /** Selects the paragraph with the given index, or all paragraphs if that is null. The topic has a list of its own. */
    public ParagraphExplanations(
            ParagraphClassifier classifier,
            boolean isCleaner,
            WholeLinesOption wholeLines,
            @Nullable Integer paragraph,
            ContributionList contributions,
            ContributionList topicWords) {
        this.classifier = classifier;
        this.isCleaner = isCleaner;
        this.wholeLines = wholeLines;
        this.paragraph = paragraph;
        this.contributions = contributions;
        this.topicWords = topicWords;
    }

    /** Returns the explanation of an article. Throws {@link InvalidInputException} if it lacks the selected paragraph. */
    public String of(InputDocument.Text document) {
        Article article = document.article();
        int all = article.paragraphs().size();
        if (paragraph != null && (paragraph < 0 || paragraph >= all)) {
            throw new InvalidInputException(
                    InputFiles.shown(document.origin().file()),
                    0,
                    "paragraph " + paragraph + " of article " + Quoting.quote(document.id()),
                    all == 1 ? "0, it has one paragraph" : "0 to " + (all - 1));
        }
        StringBuilder text = new StringBuilder();
        CleaningResult filtered =
                CleaningResult.of(ArticleCleaner.of(classifier).wholeLines().clean(document.input()));
        List<Verdict> verdicts = filtered.verdicts();
        Optional<Topic> topic = filtered.topic();
        topic.ifPresent(found -> explainTopic(text, document, filtered.scoring(), found));
        // Older models have no topic model; their topic score is explained with each paragraph.
        ArticleScoring own = topic.isPresent() ? filtered.scoring().anyTopic() : filtered.scoring();
        CleaningResult unfiltered =
                topic.isPresent() ? CleaningResult.of(own, CleaningRules.NONE.inWholeLines()) : filtered;
        CleaningResult cleaned = wholeLines.isSet() ? unfiltered : CleaningResult.of(own, CleaningRules.NONE);
        Map<Integer, String> segments = explainSegments(document, cleaned);
        ModelImpl model = ModelImpl.of(classifier.model());
        IntFunction<List<String>> around =
                NewsModel.find(model).isPresent() || model.engine().recipe().readsLayout()
                        ? context.of(article)
                        : _ -> List.of();
        boolean isFiltered =
                topic.isPresent() && verdicts.stream().anyMatch(verdict -> verdict.basis() == Basis.SUBJECT);
        // A single paragraph that passes the topic filter can still get its score from the topic.
        boolean passesFilter = topic.isPresent() && topic.get().status() != Topic.Status.OFF_TOPIC;
        CleaningResult explained = passesFilter ? filtered : unfiltered;
        ArticleScoring scoring = explained.scoring();
        Map<Paragraph, String> reasons = hasNetwork(classifier.model()) ? removalReasons(explained) : Map.of();
        for (Explanation why : paragraph == null ? scoring.explanations() : List.of(scoring.explanation(paragraph))) {
            int index = why.verdict().paragraph().index();
            text.append(document.id() + ", paragraph " + index + ": " + article.text(index) + "\n");
            String actual = describeDecision(filtered, index);
            String withoutTopic = describeDecision(unfiltered, index);
            text.append(actual
                    + (actual.equals(withoutTopic) && !isFiltered ? "" : "without the topic filter: " + withoutTopic));
            if (why.verdict().basis() == Basis.TEMPLATE) {
                text.append(describe(cleaned.template(index).orElseThrow()));
            } else {
                String removal =
                        reasonLine(Optional.ofNullable(reasons.get(why.verdict().paragraph())));
                text.append(withoutTopic.endsWith(removal) ? "" : removal);
                explain(text, classifier.model(), why, around.apply(index));
            }
            boolean isDropped = verdicts.get(index).decision() == Decision.DROP;
            if (segments.containsKey(index)) {
                text.append(isDropped ? "segments without the topic filter:\n\n" : "")
                        .append(segments.get(index));
            }
        }
        return text.toString();
    }

    /** A template is described separately, in more detail. */
    private String describeDecision(CleaningResult result, int index) {
        Verdict verdict = result.verdicts().get(index);
        if (!isCleaner) {
            return describe(verdict) + thresholds(verdict) + "\n";
        }
        return describe(verdict, classifier.model())
                + (verdict.basis() == Basis.TEMPLATE ? "" : reasonLine(result.decisionReason(index)));
    }

    /** Compares each label that has a threshold of its own with that threshold. */
    private String thresholds(Verdict verdict) {
        return classifier.thresholds().entrySet().stream()
                .map(own -> "; P(" + own.getKey() + ") " + NumberFormats.probability(verdict.probability(own.getKey()))
                        + ", predicted from " + own.getValue())
                .collect(Collectors.joining());
    }

    private static String reasonLine(Optional<String> reason) {
        return reason.map(text -> "reason: " + text + "\n").orElse("");
    }

    /** The features of a linear model or of trees are the reason themselves. */
    private static boolean hasNetwork(Model model) {
        return NetworkModel.find(model).isPresent();
    }

    private static Map<Paragraph, String> removalReasons(CleaningResult cleaned) {
        return cleaned.removed().stream()
                .collect(Collectors.toMap(span -> span.verdict().paragraph(), RemovedSpan::reason));
    }

    /** Returns the explanation of its segments for each paragraph that has several. */
    private Map<Integer, String> explainSegments(InputDocument.Text document, CleaningResult cleaned) {
        if (cleaned.segments().size() == cleaned.verdicts().size()) {
            return Map.of();
        }
        Map<Paragraph, String> reasons = segmentReasons(cleaned);
        Map<Integer, List<Explanation>> byParagraph = cleaned.scoring().segmentExplanations().stream()
                .collect(Collectors.groupingBy(why -> why.verdict().paragraph().index()));
        byParagraph.values().removeIf(segments -> segments.size() == 1);
        Map<Integer, String> explained = new HashMap<>();
        byParagraph.forEach(
                (index, segments) -> explained.put(index, describe(document, classifier.model(), segments, reasons)));
        return Collections.unmodifiableMap(explained);
    }

    /** Returns why each segment is removed, followed by why its decision departs from the thresholds. */
    private static Map<Paragraph, String> segmentReasons(CleaningResult cleaned) {
        Map<Paragraph, String> reasons = new HashMap<>(removalReasons(cleaned));
        for (int i = 0; i < cleaned.segments().size(); i++) {
            Paragraph range = cleaned.segments().get(i).paragraph();
            cleaned.segmentDecisionReason(i)
                    .ifPresent(reason -> reasons.merge(range, reason, DetailedRecords::joinReasons));
        }
        return reasons;
    }

    private String describe(
            InputDocument.Text document, Model read, List<Explanation> segments, Map<Paragraph, String> reasons) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < segments.size(); i++) {
            Verdict verdict = segments.get(i).verdict();
            Paragraph span = verdict.paragraph();
            text.append(document.id() + ", paragraph " + span.index() + ", segment " + i + " (offsets " + span.start()
                    + " to " + span.end() + "): " + document.article().text(span) + "\n");
            text.append(describe(verdict) + "; decision " + verdict.decision()
                    + (reasons.containsKey(span) ? ": " + reasons.get(span) : "") + "\n");
            explain(text, read, segments.get(i), List.of());
        }
        return text.toString();
    }

    private static String describe(Template template) {
        String action = template.action() == Template.Action.DROP ? "dropped" : "kept";
        String lines = switch (template.match()) {
            case WORDS -> "the same words as";
            case NAMES -> "the same words, apart from names, as";
            case PREFIX -> "the same prefix as";
        };
        return action + " by a template for " + (template.site().isEmpty() ? "every site" : template.site())
                + (template.articles() > 0 ? ": " + template.reason() : "")
                + "\nit matches lines with " + lines + " “" + oneLine(template.line()) + "”\n\n";
    }

    private void explainTopic(StringBuilder text, InputDocument.Text document, ArticleScoring scoring, Topic topic) {
        TopicModel filter = NewsModel.topicOf(scoring.model()).orElseThrow();
        text.append(document.id() + (document.title().isEmpty() ? "" : ": " + oneLine(document.title())) + "\n");
        text.append("topic: " + topic.status().field());
        if (topic.probability().isEmpty()) {
            text.append(" (too short, or in a language that the filter does not cover)\n\n");
            return;
        }
        text.append(
                ", probability " + NumberFormats.probability(topic.probability().getAsDouble())
                        + (scoring.model().judgesSubject()
                                ? "; drop below " + filter.threshold() + ", review below " + filter.review()
                                : "; the topic filter is disabled")
                        + "\n");
        List<Reason> words = scoring.topicReasons();
        topicWords.append(text, words, ContributionList.sum(words), filter.name());
    }

    private static String describe(Verdict verdict, Model model) {
        DecisionPolicy policy = model.policy();
        double probability =
                model.dropLabels().stream().mapToDouble(verdict::probability).sum();
        return describe(verdict) + "; P(" + String.join(" or ", model.dropLabels()) + ") "
                + NumberFormats.probability(probability) + ", " + Figures.thresholds(policy)
                + "; decision " + verdict.decision() + "\n";
    }

    private static String describe(Verdict verdict) {
        return verdict.label() + ", probability " + NumberFormats.probability(verdict.probability());
    }

    private void explain(StringBuilder text, Model read, Explanation why, List<String> facts) {
        if (!facts.isEmpty()) {
            text.append("context: " + String.join("; ", facts) + "\n");
        }
        // A network or a second stage scores boilerplate and text from unrelated articles together.
        boolean both = why.output() == 0
                && ModelDescription.trees(ModelImpl.of(read).engine())
                        .map(stages -> stages.second().isPresent())
                        .orElse(true);
        boolean several = NewsModel.find(read).isPresent() && why.output() < TAKEN_FOR.size() && !both;
        String takenFor = several ? ", as " + TAKEN_FOR.get(why.output()) : "";
        contributions.append(text, why.strongest(why.reasons().size()), why.score(), why.label() + takenFor);
    }

    /** Replaces line breaks with spaces, and strips the text. */
    public static String oneLine(String text) {
        return text.replaceAll("\r\n?|\n", " ").strip();
    }
}
