package org.parasift.train.corpus;

import static org.parasift.train.corpus.InputException.quote;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.parasift.io.internal.data.Notices;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.Article;
import org.parasift.train.internal.text.SeveralLabels;

/**
 * A set of labelled articles or standalone texts.
 *
 * @param name the file or folder, as the user named it
 * @param file the file that contains the labels, for messages
 * @param plain whether the rows are standalone texts, each stored as an article of one paragraph
 * @param articles the articles, in order of first appearance
 * @param examples all rows by article and paragraph, including those that are not scored
 * @param hashes the SHA-256 hash of each input, by file name
 * @param replaced the number of malformed byte sequences that were replaced
 * @param notices skipped rows and merged label spellings
 */
public record Corpus(
        String name,
        String file,
        boolean plain,
        List<Article> articles,
        List<Example> examples,
        SortedMap<String, String> hashes,
        long replaced,
        Notices notices) {
    public static final Corpus EMPTY = new Corpus("", "", false, List.of(), List.of(), new TreeMap<>(), 0);

    public Corpus {
        articles = List.copyOf(articles);
        examples = List.copyOf(examples);
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }

    /** Creates a corpus without notices. */
    public Corpus(
            String name,
            String file,
            boolean plain,
            List<Article> articles,
            List<Example> examples,
            SortedMap<String, String> hashes,
            long replaced) {
        this(name, file, plain, articles, examples, hashes, replaced, new Notices());
    }

    /** Returns the distinct labels of the {@linkplain #counted() counted rows}, sorted. */
    public List<String> labels() {
        return counted().stream().map(Example::label).distinct().sorted().toList();
    }

    /** Returns the rows that are trained on and scored, in order: those not marked {@link Sure#NO}. */
    public List<Example> counted() {
        return examples.stream().filter(Example::counts).toList();
    }

    /** Returns a warning if any labels are accepted suggestions of the labelling page. */
    public Optional<String> suggestionWarning() {
        List<Example> rows = counted();
        long accepted = rows.stream().filter(row -> row.metadata().accepted()).count();
        return accepted == 0
                ? Optional.empty()
                : Optional.of(
                        accepted + " of " + rows.size() + " labels are accepted model suggestions, so scores on them"
                                + " are not an independent test (label a test set with 'parasift label --blind')");
    }

    /** {@return the site of each article by its ID, or an empty string if it has none} */
    public Map<String, String> sites() {
        Map<String, String> sites = new LinkedHashMap<>();
        examples.forEach(row -> sites.putIfAbsent(row.article().id(), row.site()));
        return Collections.unmodifiableMap(sites);
    }

    /** Returns this corpus without the articles that have the given IDs. */
    public Corpus without(Set<String> ids) {
        List<Article> others =
                articles.stream().filter(article -> !ids.contains(article.id())).toList();
        List<Example> rows = examples.stream()
                .filter(row -> !ids.contains(row.article().id()))
                .toList();
        return new Corpus(name, file, plain, others, rows, hashes, replaced, notices);
    }

    /**
     * Checks that every label is among a model's {@code known} labels.
     *
     * @param model the model's name in the message
     * @param consequence text to append to the message
     * @throws InputException if a row has an unknown label or several labels
     */
    public void requireLabels(Collection<String> known, String model, String consequence) {
        rejectSeveralLabels(known);
        for (Example row : counted()) {
            if (!known.contains(row.label())) {
                throw new InputException(
                        file,
                        row.line(),
                        "label " + quote(row.label()),
                        "a label of " + model + ": " + String.join(", ", known) + consequence);
            }
        }
    }

    /** Throws {@link InputException} if the rows are standalone texts rather than paragraphs of articles. */
    public void requireArticles() {
        if (plain) {
            throw invalid("standalone texts", "articles, with the columns article, paragraph, label and text");
        }
    }

    /** Returns a copy with labels respelled to match {@code others} in case, spaces, hyphens and underscores. */
    public Corpus spelledLike(Iterable<String> others) {
        return spelled(new LabelSpellings(others), new Notices());
    }

    /** Returns a copy with one spelling per label. */
    Corpus spelled(LabelSpellings spellings, Notices changes) {
        List<Example> spelled = new ArrayList<>(examples.size());
        for (Example example : examples) {
            String label = spellings.of(example.label());
            if (!label.equals(example.label())) {
                changes.add(
                        "label " + quote(example.label()) + ", read as " + quote(label), file + ":" + example.line());
            }
            spelled.add(example.labelled(label, example.kind(), example.sure()));
        }
        return new Corpus(name, file, plain, articles, spelled, hashes, replaced, notices);
    }

    /** Returns this corpus, or throws {@link InputException} if it has fewer than two labels or a row with several. */
    public Corpus trainable() {
        rejectSeveralLabels(Set.of());
        List<String> labels = labels();
        if (labels.size() < 2) {
            String otherwise = labels.size() == 1 && notices.skipped().containsKey("no label")
                    ? "fill the empty cells with a second label, or see --multi-label and --label-column"
                    : "see --label-column";
            String advice = labels.equals(List.of("spam")) && !plain
                    ? "also label the story paragraphs, as on-topic"
                    : otherwise;
            throw invalid(
                    labels.isEmpty() ? "no labelled row" : "only one label, " + quote(labels.get(0)),
                    "rows of two or more labels; " + advice);
        }
        return this;
    }

    /** Creates the exception for a problem with the data as a whole. */
    public InputException invalid(String found, String expected) {
        return new InputException(file, 0, found, expected);
    }

    /** Rejects the first row that has several labels, unless a model knows the combination as one. */
    private void rejectSeveralLabels(Collection<String> known) {
        Set<String> checked = new HashSet<>(known);
        Predicate<String> several = SeveralLabels.among(
                Stream.concat(labels().stream(), known.stream()).distinct().toList());
        for (Example row : counted()) {
            if (checked.add(row.label()) && several.test(row.label())) {
                throw new InputException(
                        file,
                        row.line(),
                        "several labels for one text, " + quote(row.label()),
                        "one label; to allow several, train with --multi-label");
            }
        }
    }

    /** Returns a summary, such as {@code seeds: 120 paragraphs in 5 articles (on-topic 90, spam 30)}. */
    @Override
    public String toString() {
        List<Example> rows = counted();
        String size = plain
                ? NumberFormats.count(rows.size(), "text")
                : NumberFormats.count(rows.size(), "paragraph") + " in "
                        + NumberFormats.count(articles.size(), "article");
        return name + ": " + size + LabelCounts.inParentheses(rows.stream().map(Example::label));
    }
}
