package org.parasift.train.internal.tuning;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Example;

/** Compares what a model removes with the labels that it was trained on, and explains the labels that it does not follow. */
public final class LabelAgreement {
    private static final String SPAM = "spam";

    private final List<Example> rows;
    private final List<Miss> misses;

    private record Miss(Example row, Basis basis, boolean isWholeArticle) {}

    /**
     * Describes labels that a model does not follow for one reason.
     *
     * @param problem their number and an example, as a sentence without a final stop
     * @param advice what the user can do, in whole sentences
     */
    public record Unfollowed(String problem, Phrase advice) {}

    private enum Cause {
        CONFLICT(
                "with the opposite label on the same text",
                Phrase.of("Give both paragraphs the same label, unless their places justify the difference.")),
        TOPIC(
                "on story text that the topic filter removes",
                Phrase.of("Pass ").plus(Setting.ANY_TOPIC).plus(" to keep articles on any topic.")),
        OFF_TOPIC(
                "on whole articles that stay",
                Phrase.of(
                                "The topic filter is off, does not check them, or found no story in them. For another topic than"
                                        + " geopolitics, use ")
                        .plus(Setting.TOPIC_TRAINING)
                        .plus(".")),
        STORY(
                "on story text that is removed",
                checkLabel(Phrase.of("Raise ")
                        .plus(Setting.DROP_THRESHOLD)
                        .plus(", or keep such lines with ")
                        .plus(Phrase.of(Setting.KEEP_PHRASE, "PHRASE")))),
        SPAM(
                "on spam that stays",
                checkLabel(Phrase.clauses(
                        ", or ",
                        Phrase.of("Label such lines in more articles"),
                        Phrase.of("remove them with ").plus(Phrase.of(Setting.DROP_PHRASE, "PHRASE")))));

        final String description;

        @SuppressWarnings("ImmutableEnumChecker") // phrases are immutable
        final Phrase advice;

        Cause(String description, Phrase advice) {
            this.description = description;
            this.advice = advice;
        }

        private static Phrase checkLabel(Phrase otherwise) {
            return Phrase.clauses(" ", Phrase.of("Check the label."), otherwise.plus(" when you clean."));
        }
    }

    /** Classifies the articles of rows that have the model's labels for story and spam. */
    public LabelAgreement(Model model, List<Example> rows) {
        ParagraphClassifier classifier = ParagraphClassifier.of(model);
        this.rows = CleaningLabels.of(model).standard(rows);
        this.misses = List.copyOf(Example.byArticle(this.rows).values()).parallelStream()
                .flatMap(article -> misses(classifier, article).stream())
                .toList();
    }

    private static List<Miss> misses(ParagraphClassifier classifier, List<Example> article) {
        Example first = article.getFirst();
        List<Verdict> verdicts = classifier.classify(first.input());
        boolean isAllSpam =
                article.size() == verdicts.size() && article.stream().allMatch(LabelAgreement::isSpam);
        return article.stream()
                .filter(row -> isSpam(row) != (verdicts.get(row.paragraph()).decision() == Decision.DROP))
                .map(row -> new Miss(row, verdicts.get(row.paragraph()).basis(), isAllSpam))
                .toList();
    }

    private static boolean isSpam(Example row) {
        return row.label().equals(SPAM);
    }

    /** Returns the number of rows that are labelled spam, or else story. */
    public long labelled(boolean asSpam) {
        return rows.stream().filter(row -> isSpam(row) == asSpam).count();
    }

    /** Returns how many of the {@link #labelled} rows are removed if they are spam, or kept if they are story. */
    public long followed(boolean asSpam) {
        return labelled(asSpam)
                - misses.stream().filter(miss -> isSpam(miss.row) == asSpam).count();
    }

    /** Returns whether the model follows a fraction of the spam labels, and of the story labels. */
    public boolean followsAtLeast(double fraction) {
        return followed(true) >= fraction * labelled(true) && followed(false) >= fraction * labelled(false);
    }

    /** Returns whether the model follows every label. */
    public boolean isComplete() {
        return misses.isEmpty();
    }

    /** Groups the labels that the model does not follow by their cause. Lost story comes before kept spam. */
    public List<Unfollowed> unfollowed() {
        Set<String> conflicting = texts(true);
        conflicting.retainAll(texts(false));
        List<Unfollowed> groups = new ArrayList<>();
        for (Cause cause : Cause.values()) {
            List<Miss> own = misses.stream()
                    .filter(miss -> cause(miss, conflicting) == cause)
                    .toList();
            if (!own.isEmpty()) {
                groups.add(new Unfollowed(problem(own, cause), cause.advice));
            }
        }
        return groups;
    }

    private Set<String> texts(boolean asSpam) {
        return rows.stream()
                .filter(row -> isSpam(row) == asSpam)
                .map(Example::text)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Cause cause(Miss miss, Set<String> conflicting) {
        if (!isSpam(miss.row) && miss.basis == Basis.SUBJECT) {
            return Cause.TOPIC;
        }
        if (miss.isWholeArticle) {
            return Cause.OFF_TOPIC;
        }
        if (conflicting.contains(miss.row.text())) {
            return Cause.CONFLICT;
        }
        return isSpam(miss.row) ? Cause.SPAM : Cause.STORY;
    }

    private static String problem(List<Miss> misses, Cause cause) {
        Example example = misses.getFirst().row;
        return (misses.size() == 1 ? "1 label " : misses.size() + " labels ") + cause.description
                + (misses.size() == 1 ? ": article " : ", such as article ")
                + Quoting.quote(example.article().id()) + ", paragraph " + example.paragraph() + ", "
                + Quoting.quote(example.text());
    }
}
