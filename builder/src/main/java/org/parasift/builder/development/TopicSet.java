package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.development.ChangedDecisions.Unit;
import org.parasift.builder.development.Metric.Kind;
import org.parasift.builder.measures.TopicDraw;
import org.parasift.builder.topic.TopicData;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;
import org.parasift.train.internal.wording.ReadLog;

/**
 * Articles with topic labels, which measure the topic filter. Each article is one row, labelled {@code spam} if it is
 * off-topic. Borderline and {@linkplain TopicDraw#MISSED missed} articles are not scored.
 */
record TopicSet(String title, String file) implements DevelopmentSet {
    @Override
    public List<String> files() {
        return List.of(file);
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        Corpus all = read(folder.resolve(file));
        return UnseenRows.of(all, TrainingOverlap.ofWholeFile(all, models)).stream()
                .map(rows -> score(rows, models, seed))
                .toList();
    }

    private SetResult score(UnseenRows rows, ModelPair models, long seed) {
        PairedPredictions predictions = new PairedPredictions(
                decisions(models.a(), rows.corpus()), decisions(models.b(), rows.corpus()), rows.sites());
        List<Observation<Double>> dropped = predictions.hits(NewsData.SPAM);
        List<Observation<Double>> kept = predictions.hits(NewsData.ON_TOPIC);
        List<Metric> metrics = List.of(
                Metrics.mean("off-topic dropped", Kind.OTHER, dropped, seed),
                Metrics.mean("geopolitics kept", Kind.STORY, kept, seed),
                Metric.averagePrecision(predictions.compare(seed)));
        return rows.result(title, file, metrics).with(ChangedDecisions.of(Unit.ARTICLE, kept, dropped));
    }

    private static Corpus read(Path path) throws IOException {
        TopicData data = TopicDraw.SAMPLED.read(path);
        String name = path.toString();
        List<Example> rows = data.articles().stream()
                .filter(article -> article.label() != TopicLabel.BORDERLINE)
                .map(article -> row(name, article))
                .toList();
        return new Corpus(name, name, false, rows.stream().map(Example::article).toList(), rows, data.hashes(), 0);
    }

    private static Example row(String file, TopicArticle source) {
        Article article = ParagraphSplitter.split(source.id(), source.text());
        if (article.paragraphs().isEmpty()) {
            throw new InputException(file, 0, "empty article " + Quoting.quote(source.id()), "a text");
        }
        String label = source.label() == TopicLabel.OTHER ? NewsData.SPAM : NewsData.ON_TOPIC;
        return new Example(article, 0, label, "", Sure.YES, source.site(), 0, new Example.Metadata(source.title(), ""));
    }

    private static List<Prediction> decisions(ComparedModel model, Corpus corpus) {
        return corpus.examples().parallelStream()
                .map(row -> decision(model, row))
                .toList();
    }

    private static Prediction decision(ComparedModel model, Example row) {
        CleanedArticle cleaned = ArticleCleaner.of(model.classifier()).clean(row.input());
        double onTopic = topicProbability(cleaned);
        String label = cleaned.isDroppedAsOffTopic() ? NewsData.SPAM : NewsData.ON_TOPIC;
        return new Prediction(row, label, List.of(onTopic, 1 - onTopic));
    }

    /** An article that was not checked, or whose model has no topic model, is ranked by its decision alone. */
    private static double topicProbability(CleanedArticle cleaned) {
        double decision = cleaned.isDroppedAsOffTopic() ? 0 : 1;
        return cleaned.topic()
                .map(topic -> topic.probability().orElse(decision))
                .orElse(decision);
    }
}
