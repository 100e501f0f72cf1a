package org.parasift.train.internal.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Outcome;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.html.Html;

/** Lists the least certain removals and the most doubtful kept paragraphs, each between its neighbours. */
final class DoubtSections {
    private static final int MAX_ENTRIES = 100;
    private static final int UNFOLDED_ENTRIES = 5;
    private static final int MAX_CHARS = 600;
    private static final int CONTEXT_CHARS = 120;
    private static final double CERTAIN = 0.99;

    /** The removals that do not depend on the paragraph's own probability. */
    private static final Set<Basis> UNSCORED = Set.of(Basis.SUBJECT, Basis.TEMPLATE, Basis.ERROR_PAGE);

    private final List<String> dropLabels;
    private final Doubts removed = new Doubts(verdict -> -dropProbability(verdict));
    private final Doubts kept = new Doubts(this::dropProbability);

    DoubtSections(List<String> dropLabels) {
        this.dropLabels = List.copyOf(dropLabels);
    }

    void add(ReportedArticle reported) {
        CleanedArticle cleaned = reported.cleaned();
        kept.add(
                reported,
                cleaned,
                segment -> CleaningSummary.isDoubtful(cleaned.segments().get(segment)));
        CleanedArticle anyTopic = reported.anyTopic();
        if (!reported.isDropped() && anyTopic.outcome() != Outcome.KEPT_WHOLE) {
            removed.add(reported, anyTopic, segment -> isUncertainRemoval(anyTopic, segment));
        }
    }

    boolean isEmpty() {
        return removed.ranking.count + kept.ranking.count == 0;
    }

    Optional<View> removedView() {
        return removed.view().map(view -> view.and("certain", NumberFormats.shortProbability(CERTAIN)));
    }

    Optional<View> keptView() {
        return kept.view();
    }

    private boolean isUncertainRemoval(CleanedArticle article, int segment) {
        Verdict verdict = article.segments().get(segment);
        return verdict.decision() == Decision.DROP
                && !UNSCORED.contains(verdict.basis())
                && CleaningResult.of(article).segmentRule(segment).isEmpty()
                && dropProbability(verdict) < CERTAIN;
    }

    /** A markup model has the standard labels, whatever those of the text model are. */
    private double dropProbability(Verdict verdict) {
        return Collections.disjoint(verdict.probabilities().labels(), dropLabels)
                ? verdict.probability(DecisionPolicy.STANDARD.dropLabel())
                : dropLabels.stream().mapToDouble(verdict::probability).sum();
    }

    private View entry(ReportedArticle reported, CleanedArticle article, int segment) {
        Verdict verdict = article.segments().get(segment);
        boolean isRemoved = verdict.decision() == Decision.DROP;
        Optional<CorrectionPhrase> phrase = CorrectionPhrase.of(text(article, segment));
        boolean removesMore =
                !isRemoved && phrase.isPresent() && phrase.get().occursIn(otherKeptText(article, segment));
        return Excerpt.source(reported)
                .and("number", verdict.paragraph().index()) // as in classify and explain
                .and("text", Html.cut(text(article, segment), MAX_CHARS))
                .and("isRemoved", isRemoved)
                .and("reason", isRemoved ? reason(article, verdict) : "")
                .and("probability", NumberFormats.shortProbability(dropProbability(verdict)))
                .and("before", neighbour(article, segment - 1))
                .and("after", neighbour(article, segment + 1))
                .and("action", isRemoved ? "keep" : "drop")
                .and("phrase", phrase.filter(any -> !removesMore).map(CorrectionPhrase::text))
                .and("tooShort", phrase.isEmpty())
                .and("removesMore", removesMore);
    }

    /** A rule that drops a pull quote or a repeated headline would also drop the original, which is in this text. */
    private static String otherKeptText(CleanedArticle article, int segment) {
        return IntStream.range(0, article.segments().size())
                .filter(other -> other != segment && !isRemoved(article, other))
                .mapToObj(other -> text(article, other))
                .collect(Collectors.joining("\n"));
    }

    private static String reason(CleanedArticle article, Verdict verdict) {
        return article.removed().stream()
                .filter(span -> span.verdict().paragraph().equals(verdict.paragraph()))
                .map(RemovedSpan::reason)
                .findFirst()
                .map(reason -> Html.cut(reason, MAX_CHARS))
                .orElse("");
    }

    private static Optional<View> neighbour(CleanedArticle article, int segment) {
        if (segment < 0 || segment >= article.segments().size()) {
            return Optional.empty();
        }
        return Optional.of(View.of("text", Excerpt.abridge(text(article, segment), CONTEXT_CHARS))
                .and("isRemoved", isRemoved(article, segment)));
    }

    private static boolean isRemoved(CleanedArticle article, int segment) {
        return article.segments().get(segment).decision() == Decision.DROP
                && (article.outcome() != Outcome.KEPT_WHOLE
                        || CleaningResult.of(article).segmentRule(segment).isPresent());
    }

    private static String text(CleanedArticle article, int segment) {
        return article.original().text(article.segments().get(segment).paragraph());
    }

    /** One of the two lists. A text that recurs is listed once, with its most doubtful occurrence. */
    private final class Doubts {
        private final Ranking ranking = new Ranking(MAX_ENTRIES);
        private final ToDoubleFunction<Verdict> doubt;

        Doubts(ToDoubleFunction<Verdict> doubt) {
            this.doubt = doubt;
        }

        void add(ReportedArticle reported, CleanedArticle article, IntPredicate isListed) {
            ToDoubleFunction<Integer> score =
                    segment -> doubt.applyAsDouble(article.segments().get(segment));
            // An entry scans its article. In this order, one article creates no more entries than the list holds.
            IntStream.range(0, article.segments().size())
                    .filter(isListed)
                    .boxed()
                    .sorted(Comparator.comparingDouble(score).reversed())
                    .forEachOrdered(segment -> ranking.addDistinct(
                            Html.cut(text(article, segment), MAX_CHARS),
                            score.applyAsDouble(segment),
                            () -> entry(reported, article, segment)));
        }

        Optional<View> view() {
            List<View> entries = ranking.items();
            if (entries.isEmpty()) {
                return Optional.empty();
            }
            int unfolded = Math.min(entries.size(), UNFOLDED_ENTRIES);
            return Optional.of(View.of("count", NumberFormats.grouped(ranking.count))
                    .unlessZero("truncated", ranking.count > entries.size() ? entries.size() : 0)
                    .and("unfolded", entries.subList(0, unfolded))
                    .and("folded", entries.subList(unfolded, entries.size()))
                    .unlessZero("foldedCount", entries.size() - unfolded));
        }
    }
}
