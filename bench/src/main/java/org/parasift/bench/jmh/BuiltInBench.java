package org.parasift.bench.jmh;

import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.text.BenchText;
import org.parasift.bench.text.NewsText;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.text.Article;

/**
 * How fast does the built-in model classify articles? Measures the whole path from text to probability.
 * {@link NetworkBench} times the steps of the network.
 */
@State(Scope.Thread)
@Label(value = "How fast does the built-in model classify articles?", items = "tokens")
public class BuiltInBench {
    private static final int READINGS = 6;

    private final List<Article> articles = NewsText.articles();
    private final long bytes =
            BenchText.utf8Bytes(articles.stream().map(Article::text).toList());
    private final ParagraphClassifier classifier = ParagraphClassifier.builtIn();
    private final Session session = new Session(classifier.model());
    private final Extractor extractor =
            ModelImpl.of(classifier.model()).engine().extractor();
    private final long tokens = articles.stream()
            .mapToLong(article -> extractor.tokenizer().tokenize(article.text()).size())
            .sum();
    /** Warms up further, because JIT compilation of the model takes about five seconds. */
    @Setup
    public void compile() {
        for (int i = 0; i < READINGS; i++) {
            parasift(new Counters());
        }
    }

    /** Classifies with a reused session and counts the spam paragraphs. */
    @Benchmark
    @Label(value = "Parasift Session", ours = true)
    public long parasift(Counters work) {
        long spam = 0;
        for (Article article : articles) {
            session.open(article);
            for (int p = 0; p < session.paragraphs(); p++) {
                spam += session.classify(p);
            }
        }
        work.add(bytes, tokens);
        return spam;
    }

    /** Classifies into {@code Verdict} objects and counts the spam paragraphs. */
    @Benchmark
    @Label(value = "Parasift classify", ours = true)
    public long parasiftVerdicts(Counters work) {
        long spam = 0;
        for (Article article : articles) {
            spam += classifier.classify(article).stream()
                    .filter(verdict -> verdict.label().equals("spam"))
                    .count();
        }
        work.add(bytes, tokens);
        return spam;
    }
}
