package org.parasift.train.internal.data;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.text.SeveralLabels;
import org.parasift.train.internal.wording.JavaWording;
import org.parasift.train.internal.wording.ReadLog;

/** Checks that a corpus suits the work that it was read for. */
public final class CorpusChecks {
    /** The remedy for two labels that a cleaner does not know. */
    public static final Phrase NAME_SPAM =
            Phrase.of(Setting.DROP_LABEL).plus(" says which of two other labels is spam");

    private CorpusChecks() {}

    /** Returns the corpus, or throws {@link InputException} if it has fewer than two labels or a row with several. */
    public static Corpus trainable(Corpus corpus) {
        rejectSeveralLabels(corpus, Set.of());
        List<String> labels = corpus.labels();
        if (labels.size() < 2) {
            String found = labels.isEmpty() ? "no labelled row" : "only one label, " + quote(labels.getFirst());
            throw invalid(
                    corpus, Problem.of(found, "rows of two or more labels").withRemedy(towardsSecondLabel(corpus)));
        }
        return corpus;
    }

    private static Phrase towardsSecondLabel(Corpus corpus) {
        if (corpus.labels().equals(List.of("spam")) && !corpus.standalone()) {
            return Phrase.of("also label the story paragraphs, as on-topic");
        }
        boolean hasEmptyCells = corpus.labels().size() == 1
                && ReadLog.of(corpus.warnings()).skipped().containsKey("no label");
        return Phrase.clauses(
                ", or ",
                Phrase.of(hasEmptyCells ? "fill the empty cells with a second label" : ""),
                hasEmptyCells
                        ? Phrase.see(Setting.MULTI_LABEL, Setting.LABEL_COLUMN)
                        : Phrase.see(Setting.LABEL_COLUMN),
                ArticleLabels.nameTopics(corpus) && corpus.standalone() ? ArticleLabels.ADVICE : Phrase.none());
    }

    /** Checks a corpus as {@link #trainable} does, but accepts {@link ArticleLabels} of one class. */
    public static Corpus trainableOrCorrecting(Corpus corpus) {
        return ArticleLabels.nameTopics(corpus) || ArticleLabels.areOneClass(corpus) ? corpus : trainable(corpus);
    }

    /** Returns the error for {@link ArticleLabels} and a named model that has no topic filter. */
    public static InputException withoutFilter(Corpus corpus, String model) {
        return invalid(
                corpus,
                "labels on whole articles, but the " + model + " model has no topic filter to correct",
                "a model whose filter is on, or labels on the paragraphs of story and spam");
    }

    /**
     * Checks that every label is among a model's {@code known} labels.
     *
     * @param model the model's name in the message
     *
     * @throws InputException if a row has an unknown label or several labels
     */
    public static void requireLabels(Corpus corpus, Collection<String> known, String model) {
        requireLabels(corpus, known, model, Phrase.none());
    }

    /** Does the same with a remedy. */
    public static void requireLabels(Corpus corpus, Collection<String> known, String model, Phrase remedy) {
        rejectSeveralLabels(corpus, known);
        Set<String> names = new HashSet<>(known);
        for (Example row : corpus.counted()) {
            if (!names.contains(row.label())) {
                Problem unknown = Problem.of(
                        "label " + quote(row.label()), "a label of " + model + ": " + String.join(", ", known));
                throw invalid(corpus.fileOf(row), row.line(), unknown.withRemedy(remedy), JavaWording.FILES);
            }
        }
    }

    /** Throws {@link InputException} if the rows are standalone texts rather than paragraphs of articles. */
    public static void requireArticles(Corpus corpus) {
        if (corpus.standalone()) {
            throw invalid(corpus, "standalone texts", "articles, with the columns article, paragraph, label and text");
        }
    }

    /** Returns a warning if any labels are accepted suggestions of the labelling page. */
    public static Optional<Problem> suggestionWarning(Corpus corpus) {
        List<Example> rows = corpus.counted();
        long accepted = rows.stream().filter(row -> row.metadata().accepted()).count();
        return accepted == 0
                ? Optional.empty()
                : Optional.of(Problem.of(
                                accepted + " of " + rows.size()
                                        + " labels are accepted model suggestions, so scores on them are not an independent test")
                        .withRemedy(Phrase.of("label a test set with ").plus(Setting.BLIND_LABELLING)));
    }

    /** Creates the exception for a problem with the data as a whole. */
    public static InputException invalid(Corpus corpus, String found, String expected) {
        return new InputException(corpus.file(), 0, found, expected);
    }

    /** Does the same for a problem with a remedy. */
    public static InputException invalid(Corpus corpus, Problem problem) {
        return invalid(corpus.file(), 0, problem, JavaWording.FILES);
    }

    /** Words a problem for a Java program. Other front ends find it in the cause of the exception. */
    public static InputException invalid(String file, long line, Problem problem, JavaWording wording) {
        return new InputException(file, line, problem.in(wording), new MalformedDataException(line, problem).in(file));
    }

    /** Rejects the first row that has several labels, unless a model knows the combination as one. */
    private static void rejectSeveralLabels(Corpus corpus, Collection<String> known) {
        Predicate<String> several = SeveralLabels.among(Stream.concat(corpus.labels().stream(), known.stream())
                .distinct()
                .toList());
        Set<String> combined = corpus.labels().stream().filter(several).collect(Collectors.toCollection(HashSet::new));
        known.forEach(combined::remove);
        if (combined.isEmpty()) {
            return;
        }
        for (Example row : corpus.counted()) {
            if (combined.contains(row.label())) {
                Problem problem = Problem.of("several labels for one text, " + quote(row.label()), "one label")
                        .withRemedy(Phrase.of("to allow several, train with ").plus(Setting.MULTI_LABEL));
                throw invalid(corpus.fileOf(row), row.line(), problem, JavaWording.FILES);
            }
        }
    }
}
