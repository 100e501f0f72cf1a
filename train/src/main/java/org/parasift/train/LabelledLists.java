package org.parasift.train;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.wording.JavaWording;

/**
 * Converts lists of texts and labels to a corpus. They pass through the reader for JSON Lines, so that they give the same
 * model as a file with these rows.
 */
final class LabelledLists {
    /** The name in messages, which count the rows from 1. */
    private static final String NAME = "list";

    private static final CorpusOptions OPTIONS = CorpusOptions.of(CsvColumns.USUAL)
            .withJson(true)
            .withNaAsLabel(true)
            .withTextConverter(HtmlText::ofValue);

    private LabelledLists() {}

    static Corpus singleLabel(List<String> texts, List<String> labels) {
        Corpus corpus;
        try {
            corpus = CorpusReader.read(records(texts, labels, JsonObject::quote), NAME, OPTIONS);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // streams in memory do not fail
        }
        if (corpus.labels().size() < 2 && !ArticleLabels.nameTopics(corpus)) {
            throw new IllegalArgumentException("all texts have the label "
                    + Quoting.quote(corpus.labels().getFirst()) + " (expected two or more labels)");
        }
        return corpus;
    }

    static MultiLabelCorpus multiLabel(List<String> texts, List<? extends Collection<String>> labels) {
        try {
            InputStream records = records(texts, labels, LabelledLists::array);
            return MultiLabelCorpus.read(records, NAME, OPTIONS, MultiLabelCorpus.SEPARATOR);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a step of training on lists, and words its failure without the advice on columns. */
    static <T> T withoutColumnAdvice(Supplier<T> step) {
        try {
            return step.get();
        } catch (InputException e) {
            if (e.file().equals(NAME) && e.getCause() instanceof MalformedDataException found) {
                throw new InputException(NAME, e.line(), found.problem().withoutPlace(JavaWording.LISTS), found);
            }
            throw e;
        }
    }

    private static String array(Collection<String> labels) {
        return labels.stream()
                .map(label -> JsonObject.quote(Objects.requireNonNull(label, () -> "null in the labels " + labels)))
                .sorted() // the order of a set may differ between runs
                .toList()
                .toString();
    }

    private static <L> InputStream records(List<String> texts, List<? extends L> labels, Function<L, String> json) {
        Objects.requireNonNull(texts, "texts is null");
        Objects.requireNonNull(labels, "labels is null");
        if (texts.size() != labels.size() || texts.isEmpty()) {
            throw new IllegalArgumentException(texts.size() + " texts and " + labels.size()
                    + " labels (expected lists of the same length, and not empty)");
        }
        StringBuilder lines = new StringBuilder();
        Iterator<? extends L> nextLabel = labels.iterator();
        int index = 0;
        for (String text : texts) {
            lines.append("{\"text\": ").append(JsonObject.quote(present(text, "texts", index)));
            lines.append(", \"label\": ").append(json.apply(present(nextLabel.next(), "labels", index)));
            lines.append("}\n");
            index++;
        }
        return new ByteArrayInputStream(lines.toString().getBytes(UTF_8));
    }

    private static <T> T present(T element, String list, int index) {
        return Objects.requireNonNull(element, () -> list + " has null at index " + index);
    }
}
