package org.parasift.builder.unrelated;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Subject;
import org.parasift.classify.internal.parts.unrelated.Content;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.fit.TwoClassRegression;
import org.parasift.train.internal.settings.Settings;

/** Fits {@link ContentWeights}, on {@link SubwordFeatures}. */
final class ContentTraining {
    private final SubwordVectors vocabulary;
    private final SubwordFeatures subwords;
    private final Settings settings;
    private final List<Row> rows = new ArrayList<>();

    private record Row(Text text, Kind kind, SubwordFeatures.Encoded features) {}

    ContentTraining(List<Text> texts, SubwordVectors vocabulary, Settings settings) {
        this.vocabulary = vocabulary;
        this.subwords = new SubwordFeatures(
                vocabulary,
                settings.number("unrelated.content.subword-scale"),
                settings.number("unrelated.content.length-exponent"));
        this.settings = settings;
        encode(texts);
    }

    private void encode(List<Text> texts) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        ParagraphWords words = new ParagraphWords(vocabulary);
        AnalyzedPage page = new AnalyzedPage();
        for (Text text : texts) {
            double sampled = settings.integer(
                    text.subject() == Subject.GEOPOLITICS
                            ? "unrelated.content.geopolitics-lines"
                            : "unrelated.content.other-lines");
            for (Line line : text.lines()) {
                if (text.isWritten()
                        || random.nextDouble() < sampled / text.lines().size()) {
                    page.open(line.text(), Tokenizer.standard());
                    words.read(page, 0, 0);
                    rows.add(new Row(text, line.kind(), subwords.encode(words)));
                }
            }
        }
    }

    /** Fits the selected texts. */
    ContentWeights fit(Predicate<Text> selected) {
        float[] biases = new float[Content.COUNT];
        float[][] folded = new float[Content.COUNT][];
        for (Content content : Content.values()) {
            TwoClassRegression regression = new TwoClassRegression(subwords.columns());
            for (Row row : examples(content, selected)) {
                regression.add(
                        row.features.columns(), row.features.values(), has(content, row.kind), weight(content, row));
            }
            double[] weights = regression.fit(settings.number("unrelated.content.cost"), settings.seed());
            biases[content.ordinal()] = (float) subwords.bias(weights);
            folded[content.ordinal()] = subwords.fold(weights);
        }
        return ContentWeights.of(biases, folded);
    }

    /** Returns the selected rows that train a content's weights, and throws {@link InputException} if they lack a class. */
    private List<Row> examples(Content content, Predicate<Text> selected) {
        List<Row> examples = rows.stream()
                .filter(row -> selected.test(row.text) && trains(content, row))
                .toList();
        if (examples.stream().map(row -> has(content, row.kind)).distinct().count() < 2) {
            String name = content.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            throw new InputException(
                    "unrelated.content",
                    0,
                    "too few training texts for '" + name + "'",
                    "examples with and without it in at least two cross-validation folds; "
                            + "builder/labels/README.md lists the files and kinds");
        }
        return examples;
    }

    /** A story on an unknown topic may be soft news, and notices cannot be told from advertisements. */
    private static boolean trains(Content content, Row row) {
        return switch (content) {
            case SOFT_NEWS -> has(content, row.kind) || (row.kind == Kind.STORY && row.text.subject() != Subject.ANY);
            case INSERTION -> has(content, row.kind) || (row.text.isWritten() && row.text.subject() != Subject.ANY);
            case ADVERTISEMENT -> row.kind != Kind.NOTICE;
            case NOTICE -> row.kind != Kind.ADVERTISEMENT;
        };
    }

    private static boolean has(Content content, Kind kind) {
        return switch (content) {
            case SOFT_NEWS, INSERTION -> kind == Kind.SOFT_NEWS || kind == Kind.ADVERTISEMENT;
            case ADVERTISEMENT -> kind == Kind.ADVERTISEMENT;
            case NOTICE -> kind == Kind.NOTICE;
        };
    }

    private double weight(Content content, Row row) {
        if (row.text.isWritten()) {
            return settings.number(
                    row.kind == Kind.DIGRESSION
                            ? "unrelated.content.digression-weight"
                            : "unrelated.content.written-weight");
        }
        return content == Content.INSERTION ? settings.number("unrelated.content.real-insertion-weight") : 1;
    }
}
