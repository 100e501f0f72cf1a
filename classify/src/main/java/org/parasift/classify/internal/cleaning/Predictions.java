package org.parasift.classify.internal.cleaning;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.Outcome;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleAnalysis;
import org.parasift.classify.internal.classifier.ExportedText;
import org.parasift.classify.internal.cleaning.PhraseRules.Phrase;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * The predictions for an article's paragraphs and segments, with phrase rules applied. The two lists agree: a dropped
 * paragraph is a single segment, and any other has a segment that is not dropped.
 */
record Predictions(List<Entry> paragraphs, List<Entry> segments) {
    private static final int LONGEST_FRAGMENT = 40;

    /** The reason for the removal of a field. */
    private static final String FIELD = "field of a press export";

    /** The reason for the removal of an article that the user has excluded. */
    private static final String EXCLUDED = "article is marked as off-topic";

    /**
     * A final prediction.
     *
     * @param index its position among the classifier's own predictions, or -1 for a field of an export
     * @param rule the phrase rule that decided it, the reason for dropping a field or an excluded article, or an empty string
     */
    record Entry(int index, Verdict verdict, String rule) {
        boolean isDropped() {
            return verdict.decision() == Decision.DROP;
        }

        boolean isKeptByPhrase() {
            return !isDropped() && !rule.isEmpty();
        }

        /** Returns whether this is kept, and is a complete sentence or too long to be a fragment of a line. */
        private boolean isKeptSentence(Article article) {
            Paragraph range = verdict.paragraph();
            return !isDropped()
                    && (range.length() > LONGEST_FRAGMENT
                            || SentenceBoundaries.isTerminated(article.text(), range.end()));
        }

        Entry overridden(Phrase phrase, List<String> dropLabels) {
            return new Entry(index, phrase.override(verdict, dropLabels), phrase.reason());
        }
    }

    /** Applies phrase rules to the analysis of an article. */
    static Predictions of(ArticleAnalysis analysis, Article article, PhraseRules rules, List<String> dropLabels) {
        Predictions own = new Predictions(
                entries(analysis.paragraphs().verdicts()),
                entries(analysis.segments().verdicts()));
        if (rules.isEmpty()) {
            return own;
        }
        Map<Integer, Phrase> phrases = own.find(rules, article);
        spread(phrases, analysis.continuations(), own.segments.size());
        return own.overridden(article, phrases, dropLabels);
    }

    private static List<Entry> entries(List<Verdict> verdicts) {
        List<Entry> entries = new ArrayList<>(verdicts.size());
        for (Verdict verdict : verdicts) {
            entries.add(new Entry(entries.size(), verdict, ""));
        }
        return entries;
    }

    /** Moves the predictions for the body of an export into the article. Their indices still refer to the body. */
    Predictions in(ExportedText export, Model model, boolean divided) {
        ExportedText.Kind<Entry> kind = new ExportedText.Kind<>(
                Entry::verdict,
                (old, moved) -> new Entry(old.index(), moved, old.rule()),
                field -> new Entry(-1, field, FIELD),
                entry -> !entry.rule().isEmpty());
        return new Predictions(
                export.merge(paragraphs, model, false, kind), export.merge(segments, model, divided, kind));
    }

    /**
     * Drops every paragraph, because the user has marked the article as off-topic.
     *
     * <p>The article keeps the model's own topic probability.
     */
    Predictions excluded(List<String> dropLabels) {
        List<Entry> dropped = new ArrayList<>(paragraphs.size());
        for (Entry entry : paragraphs) {
            Verdict ruled = PhraseRules.decide(entry.verdict, dropLabels, false);
            Verdict verdict = new Verdict(
                    ruled.paragraph(),
                    ruled.label(),
                    ruled.probability(),
                    ruled.decision(),
                    ruled.probabilities(),
                    Basis.SUBJECT);
            dropped.add(new Entry(entry.index, verdict, EXCLUDED));
        }
        return new Predictions(dropped, dropped);
    }

    /** Returns the outcome. The fields of an export count only if a phrase keeps them, or there is nothing else. */
    Outcome outcome(double keepAtLeast) {
        List<Verdict> scored = segments.stream()
                .filter(entry -> entry.index >= 0 || !entry.isDropped())
                .map(Entry::verdict)
                .toList();
        return scored.isEmpty() && !segments.isEmpty() ? Outcome.EMPTIED : outcomeOf(scored, keepAtLeast);
    }

    /** Derives the outcome from one prediction per paragraph or segment. */
    static Outcome outcomeOf(List<Verdict> verdicts, double keepAtLeast) {
        long all = 0;
        long dropped = 0;
        boolean errorPage = false;
        boolean garbled = false;
        boolean unknown = !verdicts.isEmpty();
        for (Verdict verdict : verdicts) {
            int chars = verdict.paragraph().length();
            all += chars;
            dropped += verdict.decision() == Decision.DROP ? chars : 0;
            errorPage |= verdict.basis() == Basis.ERROR_PAGE;
            garbled |= verdict.basis() == Basis.WRONG_CHARSET;
            unknown &= verdict.basis() == Basis.UNKNOWN_LANGUAGE;
        }
        if (garbled) {
            return Outcome.WRONG_CHARSET;
        }
        if (unknown) {
            return Outcome.UNKNOWN_LANGUAGE;
        }
        if (all - dropped < keepAtLeast * all) {
            return Outcome.KEPT_WHOLE;
        }
        if (2 * dropped <= all) {
            return Outcome.USUAL;
        }
        return errorPage ? Outcome.ERROR_PAGE : dropped == all ? Outcome.EMPTIED : Outcome.MOSTLY_DROPPED;
    }

    /** Returns the segments of each paragraph. */
    List<List<Entry>> segmentsByParagraph() {
        List<List<Entry>> groups = new ArrayList<>(paragraphs.size());
        int first = 0;
        for (int end = 1; end <= segments.size(); end++) {
            if (end == segments.size() || segments.get(end).verdict.paragraph().index() > groups.size()) {
                groups.add(segments.subList(first, end));
                first = end;
            }
        }
        return groups;
    }

    /** Returns the winning phrase of each segment that has one, by index. */
    private Map<Integer, Phrase> find(PhraseRules rules, Article article) {
        Map<Integer, Phrase> phrases = new HashMap<>();
        for (List<Entry> group : segmentsByParagraph()) {
            List<String> texts = group.stream()
                    .map(entry -> article.text(entry.verdict.paragraph()))
                    .toList();
            rules.winners(texts).forEach((i, phrase) -> phrases.put(group.get(i).index, phrase));
        }
        return phrases;
    }

    /** Applies the best phrase in a paragraph that is broken over several lines to all of them. */
    private static void spread(Map<Integer, Phrase> phrases, Set<Integer> continuations, int segments) {
        for (int first = 0, end; first < segments; first = end) {
            end = first + 1;
            while (continuations.contains(end)) {
                end++;
            }
            List<Integer> joined = IntStream.range(first, end).boxed().toList();
            best(joined.stream(), phrases).ifPresent(phrase -> joined.forEach(segment -> phrases.put(segment, phrase)));
        }
    }

    private static Optional<Phrase> best(Stream<Integer> segments, Map<Integer, Phrase> phrases) {
        return segments.flatMap(segment -> Stream.ofNullable(phrases.get(segment)))
                .reduce(Phrase::orBetter);
    }

    private Predictions overridden(Article article, Map<Integer, Phrase> phrases, List<String> dropLabels) {
        List<Entry> newParagraphs = new ArrayList<>();
        List<Entry> newSegments = new ArrayList<>();
        for (List<Entry> group : segmentsByParagraph()) {
            List<Entry> own = new ArrayList<>();
            for (Entry entry : group) {
                Phrase phrase = phrases.get(entry.index);
                own.add(phrase == null ? entry : entry.overridden(phrase, dropLabels));
            }
            Optional<Phrase> best = best(group.stream().map(Entry::index), phrases);
            // A drop phrase takes the whole paragraph unless a sentence of it would remain.
            boolean takesAll = best.isPresent()
                    && !best.get().keep()
                    && own.stream().noneMatch(entry -> entry.isKeptSentence(article));
            Optional<Phrase> deciding = best.filter(phrase -> phrase.keep() || takesAll);
            Entry before = paragraphs.get(newParagraphs.size());
            Entry paragraph = deciding.map(phrase -> before.overridden(phrase, dropLabels))
                    .orElse(before);
            newParagraphs.add(paragraph);
            newSegments.addAll(takesAll ? List.of(paragraph) : own);
        }
        return new Predictions(newParagraphs, newSegments);
    }
}
