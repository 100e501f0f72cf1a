package org.parasift.train.corpus;

import static org.parasift.io.internal.data.MalformedDataException.quote;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.io.internal.data.Notices;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.Article;
import org.parasift.train.internal.wording.JavaWording;

/**
 * A set of labelled articles or standalone texts, as {@link CorpusReader} returns it. Immutable.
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
        ReadLog notices) {
    /**
     * What a reader noticed in the data, as the command line reports it. {@link Corpus#warnings} has Java's wording.
     *
     * @param lines one message per kind of problem, starting with its first places
     * @param skipped the number of skipped records by cause
     * @param namedCharset the name of the charset, if the options specified one
     */
    public record ReadLog(List<String> lines, Map<String, Long> skipped, Optional<String> namedCharset) {
        private static final ReadLog EMPTY = new ReadLog(List.of(), Map.of(), Optional.empty());

        /**
         * Copies the collections.
         *
         * @param lines the messages
         * @param skipped the number of skipped records by cause
         * @param namedCharset the name of the charset
         */
        public ReadLog {
            lines = List.copyOf(lines);
            skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
        }
    }

    /** The corpus without rows. */
    public static final Corpus EMPTY = new Corpus("", "", false, List.of(), List.of(), new TreeMap<>(), 0);

    /**
     * Copies the collections.
     *
     * @param name the name of the data
     * @param file the file that contains the labels
     * @param plain whether the rows are standalone texts
     * @param articles the articles
     * @param examples all rows, by article and paragraph
     * @param hashes the hash of each input
     * @param replaced the number of replaced byte sequences
     * @param notices what the reader noticed
     */
    public Corpus {
        articles = List.copyOf(articles);
        examples = List.copyOf(examples);
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }

    /**
     * Creates a corpus without notices.
     *
     * @param name the name of the data
     * @param file the file that contains the labels
     * @param plain whether the rows are standalone texts
     * @param articles the articles
     * @param examples all rows, by article and paragraph
     * @param hashes the hash of each input
     * @param replaced the number of replaced byte sequences
     */
    public Corpus(
            String name,
            String file,
            boolean plain,
            List<Article> articles,
            List<Example> examples,
            SortedMap<String, String> hashes,
            long replaced) {
        this(name, file, plain, articles, examples, hashes, replaced, ReadLog.EMPTY);
    }

    /** {@return the distinct labels of the {@linkplain #counted() counted rows}, sorted} */
    public List<String> labels() {
        return counted().stream().map(Example::label).distinct().sorted().toList();
    }

    /** {@return the rows that are trained on and scored, in order: those not marked {@link Sure#NO}} */
    public List<Example> counted() {
        return examples.stream().filter(Example::counts).toList();
    }

    /** {@return the site of each article by its ID, or an empty string if it has none} */
    public Map<String, String> sites() {
        Map<String, String> sites = new LinkedHashMap<>();
        examples.forEach(row -> sites.putIfAbsent(row.article().id(), row.site()));
        return Collections.unmodifiableMap(sites);
    }

    /** {@return one message per kind of problem in the data, such as skipped rows and merged label spellings} */
    public List<String> warnings() {
        return notices.lines().stream().map(JavaWording::of).toList();
    }

    /**
     * Removes articles or texts.
     *
     * @param ids their IDs
     * @return a copy without them
     */
    public Corpus without(Set<String> ids) {
        List<Article> others =
                articles.stream().filter(article -> !ids.contains(article.id())).toList();
        List<Example> rows = examples.stream()
                .filter(row -> !ids.contains(row.article().id()))
                .toList();
        return new Corpus(name, file, plain, others, rows, hashes, replaced, notices);
    }

    /**
     * Respells labels that differ from others only in case, spaces, hyphens or underscores.
     *
     * @param others the spellings to use, such as the labels of a model
     * @return a copy
     */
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

    /** Returns a copy with everything that a reader has noticed. */
    Corpus withNotices(Notices all) {
        ReadLog log = new ReadLog(all.lines(), all.skipped(), all.namedCharset());
        return new Corpus(name, file, plain, articles, examples, hashes, replaced, log);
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
