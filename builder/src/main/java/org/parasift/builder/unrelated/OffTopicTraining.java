package org.parasift.builder.unrelated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.builder.unrelated.OffTopicData.Kind;
import org.parasift.builder.unrelated.OffTopicData.Paragraph;
import org.parasift.builder.unrelated.SubwordFeatures.Encoded;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.unrelated.OffTopicModel;
import org.parasift.classify.internal.parts.unrelated.OffTopicWeights;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.WordPairs;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.fit.TwoClassRegression;
import org.parasift.train.internal.settings.Settings;

/**
 * Trains an {@link OffTopicModel}: two logistic regressions on {@link SubwordFeatures} and on word pairs, which are scaled by
 * their inverse document frequency. The weight of the topic is a setting, because the topic model has trained on the same
 * articles, and so seems more accurate on them than it is. Deterministic.
 */
public final class OffTopicTraining {
    private final AnalyzedPage page = new AnalyzedPage();
    private final WordPairs pairs = new WordPairs();
    private final ParagraphWords words;
    private final SubwordFeatures subwords;
    private final Settings settings;
    private final List<Row> rows = new ArrayList<>();

    /** The subwords of the English texts. The others get no weight, which keeps the model small. */
    private final BitSet english = new BitSet();

    /** The factor of each row of word pairs. Their columns follow those of the subwords. */
    private final float[] pairScales = new float[OffTopicWeights.PAIR_ROWS];

    private record Row(Paragraph paragraph, Encoded features) {}

    private OffTopicTraining(SubwordVectors vectors, Settings settings) {
        this.words = new ParagraphWords(vectors);
        this.subwords = new SubwordFeatures(
                vectors, settings.number("off-topic.subword-scale"), settings.number("off-topic.length-exponent"));
        this.settings = settings;
    }

    /** Adds the score to a model that has the pass for unrelated paragraphs, and changes none of its other parts. */
    public static Model addTo(Model base, OffTopicData data, Settings settings) {
        NetworkModel model = NetworkModel.of(base);
        OffTopicModel fitted = new OffTopicTraining(model.network().vectors(), settings).fit(data);
        UnrelatedModel unrelated = model.unrelated().orElseThrow().withOffTopic(Optional.of(fitted));
        Map<String, String> manifest = new TreeMap<>(base.manifest());
        data.hashes().forEach((file, hash) -> manifest.put("off-topic.sha256." + file, hash));
        return model.withParts(parts -> parts.withUnrelated(unrelated)).withManifest(manifest);
    }

    private OffTopicModel fit(OffTopicData data) {
        data.unsampled().forEach(this::readWords);
        data.paragraphs().forEach(paragraph -> rows.add(new Row(paragraph, encode(paragraph.text()))));
        scalePairsByRarity();
        return new OffTopicModel(fitScore("off-topic.other-news."), fitScore("off-topic.everyday."));
    }

    private void readWords(String text) {
        page.open(text, Tokenizer.standard());
        words.read(page, 0, 0);
        for (int i = 0; i < words.size(); i++) {
            english.set(words.row(i));
        }
    }

    private Encoded encode(String text) {
        readWords(text);
        pairs.read(page, 0, 0);
        Encoded own = subwords.encode(words);
        int[] pairRows = IntStream.range(0, pairs.size())
                .map(i -> OffTopicWeights.pairRow(pairs, i))
                .sorted()
                .toArray();
        int size = own.columns().length;
        int[] columns = Arrays.copyOf(own.columns(), size + pairRows.length);
        float[] values = Arrays.copyOf(own.values(), columns.length);
        for (int i = 0; i < pairRows.length; i++) {
            if (i == 0 || pairRows[i] != pairRows[i - 1]) {
                columns[size++] = subwords.columns() + pairRows[i];
            }
            values[size - 1] += (float) (1 / pairs.norm());
        }
        return new Encoded(Arrays.copyOf(columns, size), Arrays.copyOf(values, size));
    }

    private void scalePairsByRarity() {
        int first = subwords.columns();
        int[] counts = new int[pairScales.length];
        for (Row row : rows) {
            Arrays.stream(row.features.columns())
                    .filter(column -> column >= first)
                    .forEach(column -> counts[column - first]++);
        }
        double typical = settings.number("off-topic.typical-idf");
        for (int pair = 0; pair < counts.length; pair++) {
            pairScales[pair] = (float) (StrictMath.log((rows.size() + 1.0) / (counts[pair] + 1)) / typical);
        }
        for (Row row : rows) {
            int[] columns = row.features.columns();
            for (int i = 0; i < columns.length; i++) {
                row.features.values()[i] *= columns[i] < first ? 1 : pairScales[columns[i] - first];
            }
        }
    }

    /** Fits one score, given the start of its keys in the settings. */
    private OffTopicWeights fitScore(String prefix) {
        TwoClassRegression regression = new TwoClassRegression(subwords.columns() + pairScales.length);
        for (Row row : rows) {
            Kind kind = row.paragraph.kind();
            double weight = row.paragraph.weight() * settings.number(prefix + kind.key + "-weight");
            if (weight > 0) {
                regression.add(row.features.columns(), row.features.values(), kind.isOffTopic, weight);
            }
        }
        double[] fitted = regression.fit(settings.number(prefix + "cost"), settings.seed());

        float[] ofSubwords = subwords.fold(fitted);
        for (int subword = 0; subword < ofSubwords.length; subword++) {
            ofSubwords[subword] = english.get(subword) ? ofSubwords[subword] : 0;
        }
        float[] ofPairs = new float[pairScales.length];
        for (int pair = 0; pair < ofPairs.length; pair++) {
            ofPairs[pair] = (float) (pairScales[pair] * fitted[subwords.columns() + pair]);
        }
        return OffTopicWeights.of(
                subwords.bias(fitted) + settings.number(prefix + "offset"),
                -settings.number(prefix + "topic-scale"),
                ofSubwords,
                ofPairs);
    }
}
