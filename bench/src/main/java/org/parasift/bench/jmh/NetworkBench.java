package org.parasift.bench.jmh;

import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.text.BenchText;
import org.parasift.bench.text.LabelledText;
import org.parasift.bench.text.NewsText;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.network.ForwardPass;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.network.Window;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.RowSum;
import org.parasift.features.internal.network.TextEncoder;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * How fast does the built-in network score lines, compared with a linear model, and how fast is each of its steps? Both
 * models start from the text of the same English articles.
 */
@State(Scope.Thread)
@Label(value = "How fast are the network and its steps, compared with a linear model?", items = "lines")
public class NetworkBench {
    private final List<Article> articles = NewsText.articles().stream()
            .filter(article ->
                    !article.paragraphs().isEmpty() && article.paragraphs().size() <= Window.MAX_UNITS)
            .toList();
    private final long bytes =
            BenchText.utf8Bytes(articles.stream().map(Article::text).toList());
    private final long lines =
            articles.stream().mapToLong(article -> article.paragraphs().size()).sum();
    private final Network network =
            NetworkModel.of(ParagraphClassifier.builtIn().model()).network();
    final ParagraphClassifier linear = ParagraphClassifier.of(
            SameWeights.of(LabelledText.generatedUpTo(500_000)).ours());
    private final Session linearSession = new Session(linear.model());
    private final Tokens tokens = new Tokens();
    private final AnalyzedPage page = new AnalyzedPage();
    private final TextEncoder encoder = new TextEncoder(network.vectors());
    private final RowSum embeddings = new RowSum(network.embeddings());
    private final ForwardPass pass = new ForwardPass(network.layers());

    // The results of the encoder and of the embeddings, for the steps after them.
    private final List<EncodedUnit> encoded = new ArrayList<>();
    private final List<float[]> embedded = new ArrayList<>();

    public NetworkBench() {
        for (Article article : articles) {
            encode(article);
            for (int unit = 0; unit < encoder.size(); unit++) {
                float[] inputs = new float[network.layers().input().inputs()];
                network.embed(encoder.unit(unit), embeddings, inputs);
                encoded.add(encoder.unit(unit).copy());
                embedded.add(inputs);
            }
        }
    }

    /** Runs all steps on each article, and counts the lines that score as spam. */
    @Benchmark
    @Label(value = "Parasift's network", ours = true)
    public long parasift(Counters work) {
        long spam = 0;
        for (Article article : articles) {
            encode(article);
            for (int unit = 0; unit < encoder.size(); unit++) {
                network.embed(encoder.unit(unit), embeddings, pass.input(unit));
            }
            spam += runLayers(encoder.size());
        }
        work.add(bytes, lines);
        return spam;
    }

    /** Classifies each line by its words and bigrams, and sums the indexes of the labels. */
    @Benchmark
    @Label("a linear bigram model in Parasift")
    public long linearModel(Counters work) {
        long sum = 0;
        for (Article article : articles) {
            linearSession.open(article);
            for (int line = 0; line < article.paragraphs().size(); line++) {
                sum += linearSession.classify(line);
            }
        }
        work.add(bytes, lines);
        return sum;
    }

    /** Tokenizes each line, and counts the tokens. */
    @Benchmark
    @Label(value = "step: tokenizer", ours = true)
    public long tokenizer(Counters work) {
        long count = 0;
        for (Article article : articles) {
            tokens.clear();
            for (Paragraph line : article.paragraphs()) {
                Tokenizer.standard().tokenize(article.text(), line.start(), line.end(), tokens);
            }
            count += tokens.size();
        }
        work.add(bytes, lines);
        return count;
    }

    /** Tokenizes and encodes each article, and counts the hashed features. */
    @Benchmark
    @Label(value = "step: tokenizer and encoder", ours = true)
    public long parasiftEncoder(Counters work) {
        long features = 0;
        for (Article article : articles) {
            encode(article);
            for (int unit = 0; unit < encoder.size(); unit++) {
                features += encoder.unit(unit).bagEnd(EncodedUnit.SHAPES);
            }
        }
        work.add(bytes, lines);
        return features;
    }

    private void encode(Article article) {
        page.open(article, Tokenizer.standard());
        encoder.clear(false);
        long prose = 0;
        for (Paragraph line : article.paragraphs()) {
            encoder.add(page, line.index());
            prose += line.length() >= TextEncoder.PROSE ? line.length() : 0;
        }
        encoder.finish(prose);
    }

    /** Sums the embeddings of each line, and counts the lines whose first value is positive. */
    @Benchmark
    @Label(value = "step: embeddings", ours = true)
    public long parasiftEmbeddings(Counters work) {
        long positive = 0;
        for (EncodedUnit unit : encoded) {
            network.embed(unit, embeddings, pass.input(0));
            positive += pass.input(0)[0] > 0 ? 1 : 0;
        }
        work.add(bytes, lines);
        return positive;
    }

    /** Applies the dense and the recurrent layers to each article, and counts the lines that score as spam. */
    @Benchmark
    @Label(value = "step: forward pass", ours = true)
    public long parasiftForwardPass(Counters work) {
        long spam = 0;
        int next = 0;
        for (Article article : articles) {
            int units = article.paragraphs().size();
            for (int unit = 0; unit < units; unit++) {
                float[] inputs = embedded.get(next++);
                System.arraycopy(inputs, 0, pass.input(unit), 0, inputs.length);
            }
            spam += runLayers(units);
        }
        work.add(bytes, lines);
        return spam;
    }

    /** Returns the number of units that score as spam. */
    private int runLayers(int units) {
        pass.run(units, state -> {});
        int spam = 0;
        for (int unit = 0; unit < units; unit++) {
            spam += pass.output(unit, Output.SPAM) > 0 ? 1 : 0;
        }
        return spam;
    }
}
