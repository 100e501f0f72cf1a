package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.Article;
import org.parasift.train.internal.wording.ReadLog;

/**
 * A set of labelled articles or standalone texts, as {@link CorpusReader} returns it. Immutable.
 *
 * @param name the file or folder, as the user named it; several are separated by commas
 * @param file the file that contains the labels, for messages; see {@link #fileOf} if there are several
 * @param standalone whether the rows are standalone texts, each stored as an article of one paragraph
 * @param articles the articles, in order of first appearance
 * @param examples all rows by article and paragraph, including those that are not scored
 * @param sha256ByFile the SHA-256 hash of each file that was read, in hexadecimal, by its name. A model's manifest
 *     lists those of its training data.
 * @param replaced the number of malformed byte sequences that were replaced
 * @param warnings one message per kind of problem in the data, such as skipped rows and merged label spellings
 */
public record Corpus(
        String name,
        String file,
        boolean standalone,
        List<Article> articles,
        List<Example> examples,
        SortedMap<String, String> sha256ByFile,
        long replaced,
        List<String> warnings) {
    /** The corpus without rows. */
    public static final Corpus EMPTY = new Corpus("", "", false, List.of(), List.of(), new TreeMap<>(), 0);

    /**
     * Copies the collections.
     *
     * @param name the name of the data
     * @param file the file that contains the labels
     * @param standalone whether the rows are standalone texts
     * @param articles the articles
     * @param examples all rows, by article and paragraph
     * @param sha256ByFile the hash of each input
     * @param replaced the number of replaced byte sequences
     * @param warnings the problems in the data
     */
    public Corpus {
        articles = List.copyOf(articles);
        examples = ExampleList.of(examples);
        sha256ByFile = Collections.unmodifiableSortedMap(new TreeMap<>(sha256ByFile));
        warnings = ReadLog.of(warnings);
    }

    /**
     * Creates a corpus without warnings.
     *
     * @param name the name of the data
     * @param file the file that contains the labels
     * @param standalone whether the rows are standalone texts
     * @param articles the articles
     * @param examples all rows, by article and paragraph
     * @param sha256ByFile the hash of each input
     * @param replaced the number of replaced byte sequences
     */
    public Corpus(
            String name,
            String file,
            boolean standalone,
            List<Article> articles,
            List<Example> examples,
            SortedMap<String, String> sha256ByFile,
            long replaced) {
        this(name, file, standalone, articles, examples, sha256ByFile, replaced, List.of());
    }

    /** {@return the distinct labels of the {@linkplain #counted() counted rows}, sorted} */
    public List<String> labels() {
        return ExampleList.of(examples).labels();
    }

    /** {@return the rows that are trained on and scored, in order: those not marked {@link Sure#NO}} */
    public List<Example> counted() {
        return ExampleList.of(examples).counted();
    }

    /** {@return the files that contain the labels, in the order in which they were read} */
    public List<String> files() {
        return examples.isEmpty()
                ? List.of(file)
                : examples.stream().map(this::fileOf).distinct().toList();
    }

    /**
     * Returns the file to which a row's {@linkplain Example#line() line} refers.
     *
     * @param row a row of this corpus
     * @return one of the {@link #files}
     */
    public String fileOf(Example row) {
        return row.metadata().file().isEmpty() ? file : row.metadata().file();
    }

    /** Returns {@code FILE:LINE}, or the path of a text that is a file of its own. */
    Phrase placeOf(Example row) {
        if (row.line() > 0) {
            return Phrase.line(fileOf(row), row.line());
        }
        return Phrase.of(
                row.metadata().id().isEmpty() ? fileOf(row) : row.metadata().id());
    }

    /** {@return the site of each article by its ID, or an empty string if it has none} */
    public Map<String, String> sites() {
        Map<String, String> sites = new LinkedHashMap<>();
        examples.forEach(row -> sites.putIfAbsent(row.article().id(), row.site()));
        return Collections.unmodifiableMap(sites);
    }

    /** {@return the {@linkplain Example.Metadata#group() group} of each text that has one, by its ID} */
    public Map<String, String> groups() {
        Map<String, String> groups = new LinkedHashMap<>();
        for (Example row : examples) {
            if (!row.metadata().group().isEmpty()) {
                groups.putIfAbsent(row.article().id(), row.metadata().group());
            }
        }
        return Collections.unmodifiableMap(groups);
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
        return new Corpus(name, file, standalone, others, rows, sha256ByFile, replaced, warnings);
    }

    /**
     * Respells labels that differ from others only in case, spaces, hyphens or underscores.
     *
     * @param others the spellings to use, such as the labels of a model
     * @return the corpus with those spellings
     */
    public Corpus spelledLike(Iterable<String> others) {
        return spelled(new LabelSpellings(others), new Notices());
    }

    /** Returns the corpus with one spelling per label. */
    Corpus spelled(LabelSpellings spellings, Notices changes) {
        if (counted().size() == examples.size() && labels().stream().allMatch(spellings::keeps)) {
            return this;
        }
        List<Example> spelled = new ArrayList<>(examples.size());
        for (Example example : examples) {
            String label = spellings.of(example.label());
            if (!label.equals(example.label())) {
                changes.add("label " + quote(example.label()) + ", read as " + quote(label), placeOf(example));
            }
            spelled.add(example.withLabel(label, example.kind(), example.sure()));
        }
        return new Corpus(name, file, standalone, articles, spelled, sha256ByFile, replaced, warnings);
    }

    /** Returns a copy with everything that a reader has noticed. */
    Corpus withNotices(Notices all) {
        return new Corpus(name, file, standalone, articles, examples, sha256ByFile, replaced, ReadLog.of(all));
    }

    /** Returns a copy with further warnings after its own. */
    Corpus withFurtherNotices(Notices further) {
        ReadLog all = ReadLog.join(List.of(warnings, ReadLog.of(further)));
        return new Corpus(name, file, standalone, articles, examples, sha256ByFile, replaced, all);
    }

    /** Returns a summary, such as {@code seeds: 120 paragraphs in 5 articles (on-topic 90, spam 30)}. */
    @Override
    public String toString() {
        List<Example> rows = counted();
        String size = standalone
                ? NumberFormats.count(rows.size(), "text")
                : NumberFormats.count(rows.size(), "paragraph") + " in "
                        + NumberFormats.count(articles.size(), "article");
        return name + ": " + size + LabelCounts.inParentheses(rows.stream().map(Example::label));
    }
}
