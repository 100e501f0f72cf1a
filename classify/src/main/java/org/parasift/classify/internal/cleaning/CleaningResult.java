package org.parasift.classify.internal.cleaning;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.Outcome;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Template;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleAnalysis;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.classify.internal.classifier.ArticleScoring.Dropped;
import org.parasift.classify.internal.cleaning.HeaderRules.KeptLines;
import org.parasift.classify.internal.cleaning.Predictions.Entry;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.text.cut.ParagraphCuts;
import org.parasift.classify.internal.text.cut.SegmentCuts;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * The only implementation of {@link CleanedArticle}. It cuts the text, and adds the details that the output formats and the
 * reports show. Immutable and thread-safe.
 */
public final class CleaningResult extends CleanedArticle {
    private final Article original;

    /** Computes the reasons on demand. */
    private final ArticleScoring scoring;

    private final ArticleAnalysis analysis;
    private final Predictions predictions;
    private final HeaderRules header;
    private final List<List<Entry>> segmentsByParagraph;
    private final List<Verdict> verdicts;
    private final List<Verdict> segments;
    private final KeptLines keptFields;
    private final Outcome outcome;
    private final CleaningRules rules;
    private final Request request;
    private final List<Cut> cuts = new ArrayList<>();
    private final int removedParagraphs;

    private @Nullable List<RemovedSpan> removed;

    /** A removed range, and the prediction for the paragraph or segment in it. */
    private record Cut(ParagraphCuts.Span span, Entry entry) {}

    /** What the user has decided about an article, in place of the topic filter. */
    private enum Request {
        NONE,
        KEEP,
        DROP
    }

    /** Cleans an article. */
    public static CleaningResult of(ArticleScoring given, CleaningRules rules) {
        if (rules.excluded().test(given.article())) {
            return of(given, rules, Request.DROP);
        }
        String header = given.settings().title() + "\n" + given.header().fields();
        return rules.exempt().test(given.article(), header)
                ? of(given.anyTopic(), rules, Request.KEEP)
                : of(given, rules, Request.NONE);
    }

    private static CleaningResult of(ArticleScoring scoring, CleaningRules rules, Request request) {
        ArticleAnalysis analysis = scoring.analysis(rules.wholeLines());
        ModelImpl model = scoring.model();
        List<String> dropLabels = model.metadata().labelRules().dropLabels(model.policy());
        Predictions ofBody = Predictions.of(analysis, scoring.body(), rules.phrases(), dropLabels);
        Predictions predictions = scoring.export()
                .map(text -> new FieldRules(text, rules.phrases(), dropLabels)
                        .applyTo(ofBody.in(text, model, !rules.wholeLines())))
                .orElse(ofBody);
        return new CleaningResult(
                scoring,
                analysis,
                request == Request.DROP ? predictions.excluded(dropLabels) : predictions,
                rules,
                request);
    }

    private CleaningResult(
            ArticleScoring scoring,
            ArticleAnalysis analysis,
            Predictions predictions,
            CleaningRules rules,
            Request request) {
        this.rules = rules;
        this.request = request;
        this.original = scoring.article();
        this.scoring = scoring;
        this.analysis = analysis;
        this.predictions = predictions;
        this.header = new HeaderRules(scoring.header(), request == Request.DROP ? PhraseRules.NONE : rules.phrases());
        this.segmentsByParagraph = predictions.segmentsByParagraph();
        this.verdicts = predictions.paragraphs().stream().map(Entry::verdict).toList();
        this.segments = predictions.segments().stream().map(Entry::verdict).toList();
        this.keptFields = header.keptLines();
        Outcome ofText = predictions.outcome(request == Request.DROP ? 0 : rules.keepAtLeast());
        this.outcome = ofText == Outcome.EMPTIED && !keptFields.isEmpty() ? Outcome.MOSTLY_DROPPED : ofText;
        for (ParagraphCuts.Span span : ParagraphCuts.spans(original, this::isRemoved)) {
            cuts.add(new Cut(span, predictions.paragraphs().get(span.paragraph().index())));
        }
        this.removedParagraphs = cuts.size();
        if (segments.size() > verdicts.size()) {
            IntStream.range(0, verdicts.size()).forEach(paragraph -> cuts.addAll(cutsInside(paragraph)));
            cuts.sort(Comparator.comparingInt(cut -> cut.span.start()));
        }
    }

    /** Returns the details of a result that a cleaner has produced. */
    public static CleaningResult of(CleanedArticle cleaned) {
        if (cleaned instanceof CleaningResult result) {
            return result;
        }
        throw new IllegalArgumentException(cleaned.getClass() + " is not the result of an ArticleCleaner");
    }

    /** Returns the scoring behind the predictions, which can also explain them. */
    public ArticleScoring scoring() {
        return scoring;
    }

    private List<Cut> cutsInside(int paragraph) {
        List<Entry> own = segmentsByParagraph.get(paragraph);
        if (own.size() == 1) {
            return List.of();
        }
        List<Paragraph> parts =
                own.stream().map(entry -> entry.verdict().paragraph()).toList();
        List<ParagraphCuts.Span> spans = SegmentCuts.spans(parts, i -> isRemoved(own.get(i)));
        List<Entry> dropped = own.stream().filter(this::isRemoved).toList();
        return IntStream.range(0, spans.size())
                .mapToObj(i -> new Cut(spans.get(i), dropped.get(i)))
                .toList();
    }

    private boolean isRemoved(Entry entry) {
        return entry.isDropped()
                && (outcome != Outcome.KEPT_WHOLE || !entry.rule().isEmpty());
    }

    @Override
    public boolean isRemoved(int paragraph) {
        return isRemoved(predictions.paragraphs().get(paragraph));
    }

    @Override
    public String text() {
        return ParagraphCuts.without(original, cuts.stream().map(Cut::span).toList());
    }

    /**
     * Returns the cleaned text of an exported article, with the lines that
     * its reader left out and a keep phrase matches, such as the headline or an index field.
     *
     * @return {@link #text()} between these lines; for any other article, just that text
     */
    public String textWithKeptFields() {
        return keptFields.around(text());
    }

    @Override
    public String text(int paragraph) {
        if (isRemoved(paragraph)) {
            return "";
        }
        Paragraph whole = original.paragraphs().get(paragraph);
        StringBuilder rest = new StringBuilder();
        int from = whole.start();
        for (Cut cut : cutsInside(paragraph)) {
            rest.append(original.text(), from, cut.span.start());
            from = cut.span.end();
        }
        return rest.append(original.text(), from, whole.end()).toString();
    }

    @Override
    public synchronized List<RemovedSpan> removed() {
        if (removed == null) {
            removed = explainCuts();
        }
        return removed;
    }

    /** {@return a new set of the offsets in the original text that {@link #text()} lacks, without computing reasons} */
    public BitSet removedOffsets() {
        BitSet offsets = new BitSet();
        cuts.forEach(cut -> offsets.set(cut.span.start(), cut.span.end()));
        return offsets;
    }

    @Override
    public int removedCount() {
        return removedParagraphs;
    }

    @Override
    public int removedSegmentCount() {
        return cuts.size() - removedParagraphs;
    }

    /** {@return the number of chars of the original text that {@link #text()} lacks, without computing reasons} */
    public int removedCharCount() {
        int chars = 0;
        for (Cut cut : cuts) {
            chars += cut.span.end() - cut.span.start();
        }
        return chars;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }

    /** {@return whether an id, phrase or condition exempted the article from the topic filter} */
    public boolean isRescued() {
        return request == Request.KEEP;
    }

    /** {@return whether the article was removed because an id or condition marks it as off-topic} */
    public boolean isExcluded() {
        return request == Request.DROP;
    }

    /**
     * Cleans the article again so that only its boilerplate is removed, even if it is off-topic or excluded. On the thread
     * that has just cleaned it, this reuses the scores.
     */
    public CleaningResult withAnyTopic() {
        return of(scoring.anyTopic(), rules, isExcluded() ? Request.NONE : request);
    }

    /** {@return the topic model that has filtered the article, or would have without an exemption; empty if the filter is off} */
    public Optional<TopicModel> topicFilter() {
        boolean isOn = scoring.model().judgesSubject()
                && (isRescued() || !scoring.settings().anyTopic());
        return isOn ? NewsModel.topicOf(scoring.model()) : Optional.empty();
    }

    /**
     * Returns whether any text of a kept article would remain under a higher threshold of the topic filter.
     *
     * @param threshold a value above the article's topic probability
     */
    public boolean keepsTextIfOffTopicAt(double threshold) {
        if (isRescued()
                || rules.keepAtLeast() > 0
                || !keptFields.isEmpty()
                || predictions.segments().stream().anyMatch(Entry::isKeptByPhrase)) {
            return true;
        }
        if (!analysis.isMixed()
                && segments.stream().noneMatch(segment -> segment.basis().isUnreadable())) {
            return false;
        }
        // The filter spares paragraphs in another language only if there are enough of them. Such articles are rare.
        ArticleScoring stricter = scoring.with(NewsModel.withTopicThreshold(scoring.model(), threshold));
        return !of(stricter, rules, request).text().isBlank();
    }

    @Override
    public boolean isDroppedAsOffTopic() {
        // Older models score the topic without a topic model.
        boolean offTopic = topic().map(topic -> topic.status() == Topic.Status.OFF_TOPIC)
                .orElseGet(() -> verdicts.stream().anyMatch(verdict -> verdict.basis() == Basis.SUBJECT));
        return offTopic && removedParagraphs == verdicts.size() && keptFields.isEmpty();
    }

    /**
     * Returns whether the topic filter, or the user in its place, removed the whole article.
     *
     * @return {@link #isDroppedAsOffTopic}, unless the filter was off, so that the article was removed only as boilerplate
     */
    public boolean isDroppedByTopicFilter() {
        return isDroppedAsOffTopic()
                && (isExcluded()
                        || (scoring.model().judgesSubject()
                                && !scoring.settings().anyTopic()));
    }

    /**
     * Returns what remains of the title of an exported article. Phrase
     * rules apply to each line of its headline. A line without a phrase stays, unless the topic filter removed the article.
     *
     * @return the remaining lines joined into one string, which is empty if none remains; absent if the headline is unknown
     */
    public Optional<String> exportedTitle() {
        return header.title(!isDroppedByTopicFilter());
    }

    /**
     * Classifies the {@linkplain #exportedTitle() headline} and the {@linkplain #textWithKeptFields() kept fields} of an
     * exported article. A line above the text is left out if an equal paragraph has the same decision. The result is
     * computed on each call.
     *
     * @param wholeHeadline whether to include the lines of the headline that no phrase decides
     * @return the predictions, in the order of the export
     */
    public List<ExportedLine> exportedLines(boolean wholeHeadline) {
        return new ExportedLines(scoring, this::isRemoved, !isDroppedByTopicFilter())
                .of(header, keptFields.below(), wholeHeadline);
    }

    @Override
    public Optional<Topic> topic() {
        if (isExcluded()) {
            return Optional.of(new Topic(
                    Topic.Status.OFF_TOPIC,
                    analysis.topic().orElse(Topic.NOT_CHECKED).probability()));
        }
        return analysis.topic();
    }

    @Override
    public String language() {
        return analysis.language();
    }

    @Override
    public Article original() {
        return original;
    }

    @Override
    public List<Verdict> verdicts() {
        return verdicts;
    }

    @Override
    public List<Verdict> segments() {
        return segments;
    }

    /**
     * Returns the phrase rule that decided a paragraph.
     *
     * @param paragraph the zero-based paragraph index
     * @return the rule, such as {@code phrase: sign up} or {@code field of a press export}, or empty if the model decided
     */
    public Optional<String> rule(int paragraph) {
        return Optional.of(predictions.paragraphs().get(paragraph).rule()).filter(rule -> !rule.isEmpty());
    }

    /**
     * Returns the site template that decided a paragraph.
     *
     * @param paragraph the zero-based paragraph index
     * @return the template, or empty unless the paragraph's basis is {@link Basis#TEMPLATE}
     */
    public Optional<Template> template(int paragraph) {
        return verdicts.get(paragraph).basis() == Basis.TEMPLATE
                ? analysis.paragraphs()
                        .template(predictions.paragraphs().get(paragraph).index())
                : Optional.empty();
    }

    /**
     * Returns the phrase rule that decided a segment.
     *
     * @param segment the zero-based index in {@link #segments()}
     * @return the rule, or empty if the model decided
     */
    public Optional<String> segmentRule(int segment) {
        return Optional.of(predictions.segments().get(segment).rule()).filter(rule -> !rule.isEmpty());
    }

    /**
     * Returns the site template that decided a segment.
     *
     * @param segment the zero-based index in {@link #segments()}
     * @return the template, or empty unless the segment's basis is {@link Basis#TEMPLATE}
     */
    public Optional<Template> segmentTemplate(int segment) {
        Entry entry = predictions.segments().get(segment);
        int paragraph = entry.verdict().paragraph().index();
        if (segmentsByParagraph.get(paragraph).size() == 1) {
            return template(paragraph);
        }
        return entry.verdict().basis() == Basis.TEMPLATE
                ? analysis.segments().template(entry.index())
                : Optional.empty();
    }

    /**
     * Says why a paragraph's decision does not follow from its probability and the model's {@linkplain Model#policy()
     * thresholds}. A {@linkplain #rule rule}, an unreadable text and a review for a doubtful topic are always named. The
     * wording may change between releases.
     *
     * @param paragraph the zero-based paragraph index
     * @return a short phrase, such as {@code kept because a short text alone may be a headline}, or empty if the thresholds
     *     explain the decision
     */
    public Optional<String> decisionReason(int paragraph) {
        return decisionReasons().of(predictions.paragraphs().get(paragraph), analysis.paragraphs());
    }

    /**
     * Says why a segment's decision does not follow from its probability, as {@link #decisionReason} does for a paragraph.
     *
     * @param segment the zero-based index in {@link #segments()}
     * @return a short phrase, or empty if the thresholds explain the decision
     */
    public Optional<String> segmentDecisionReason(int segment) {
        return decisionReasons().of(predictions.segments().get(segment), analysis.segments());
    }

    private DecisionReasons decisionReasons() {
        ModelImpl model = scoring.model();
        DecisionPolicy policy = model.policy();
        return new DecisionReasons(policy, model.metadata().labelRules().dropLabels(policy));
    }

    private List<RemovedSpan> explainCuts() {
        List<Dropped> byModel = cuts.stream()
                .map(Cut::entry)
                .filter(entry -> entry.rule().isEmpty())
                .map(this::dropped)
                .toList();
        Iterator<String> reasons = scoring.removalReasons(byModel).iterator();
        List<RemovedSpan> spans = new ArrayList<>(cuts.size());
        for (Cut cut : cuts) {
            String text = original.text().substring(cut.span.start(), cut.span.end());
            String reason = cut.entry.rule().isEmpty() ? reasons.next() : cut.entry.rule();
            spans.add(new RemovedSpan(cut.entry.verdict(), cut.span.start(), cut.span.end(), text, reason));
        }
        return List.copyOf(spans);
    }

    private Dropped dropped(Entry entry) {
        boolean isWholeParagraph = isRemoved(entry.verdict().paragraph().index());
        return new Dropped(entry.verdict(), isWholeParagraph ? OptionalInt.empty() : OptionalInt.of(entry.index()));
    }
}
