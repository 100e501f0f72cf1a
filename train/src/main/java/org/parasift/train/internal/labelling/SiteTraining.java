package org.parasift.train.internal.labelling;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.adapt.LabellingOrder;
import org.parasift.train.internal.adapt.LatestEffect;
import org.parasift.train.internal.adapt.SiteAdapter;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.route.LabellingRoute;
import org.parasift.train.internal.route.Routes;
import org.parasift.train.internal.tuning.AdaptationEffect;

/** Adapts the model in the background as labels arrive. Of the requests made while it is busy, only the last is run. Thread-safe. */
final class SiteTraining implements AutoCloseable {
    private static final long SEED = 1;

    /** Limits the articles searched for recurring lines. */
    private static final int MAX_UNLABELLED = 200;

    /**
     * Holds the result of one adaptation.
     *
     * @param labelled the number of labelled articles
     * @param labels their rows
     * @param classifier the adapted model, or the original one if there are no labels yet
     * @param heldOut the comparison of both on held-out articles
     * @param after the adapted model's scores on those articles
     * @param order the unlabelled articles, most informative first
     * @param latest the effect of the latest labels
     */
    record Lesson(
            int labelled,
            List<Example> labels,
            ParagraphClassifier classifier,
            Optional<AdaptationEffect> heldOut,
            Optional<Scores> after,
            List<Integer> order,
            LatestEffect latest) {}

    private final ParagraphClassifier before;
    private final List<ArticleInput> inputs;
    private final List<Article> articles;
    private final ExecutorService worker = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("labelling").factory());
    /** Used only by the worker thread. */
    private @Nullable SiteAdapter adapter;

    private final Lesson original;
    private final AtomicReference<@Nullable Corpus> next = new AtomicReference<>();
    private volatile CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    private volatile Lesson lesson;
    private volatile String failure = "";

    /** Starts with the original model, and orders the articles on the calling thread. */
    SiteTraining(ParagraphClassifier before, List<ArticleInput> inputs, Set<Integer> labelled) {
        this.before = before;
        this.inputs = List.copyOf(inputs);
        this.articles = inputs.stream().map(ArticleInput::article).toList();
        List<Integer> order = LabellingOrder.of(before, this.articles, labelled);
        int paragraphs =
                articles.stream().mapToInt(one -> one.paragraphs().size()).sum();
        this.original = new Lesson(
                0, List.of(), before, Optional.empty(), Optional.empty(), order, new LatestEffect(0, 0, paragraphs));
        this.lesson = original;
    }

    Lesson lesson() {
        return lesson;
    }

    ParagraphClassifier original() {
        return before;
    }

    boolean hasTurnedFilterOff(Lesson learned) {
        return before.model().judgesSubject() && !learned.classifier.model().judgesSubject();
    }

    /** Returns whether labels are being learned. */
    boolean isWorking() {
        return !last.isDone();
    }

    /** Returns why the last attempt failed, or an empty string. */
    String failure() {
        return failure;
    }

    /** Schedules an adaptation to these labels. */
    synchronized void teach(Corpus labelled) {
        next.set(labelled);
        last = CompletableFuture.runAsync(this::learnNext, worker);
    }

    private void learnNext() {
        Corpus labelled = next.getAndSet(null);
        if (labelled == null) {
            return; // an earlier task took these labels
        }
        try {
            lesson = learn(labelled);
            failure = "";
        } catch (RuntimeException | OutOfMemoryError e) {
            failure = IoMessages.problemOf(e).toString();
        }
    }

    /** Waits until all labels are learned, and returns the result. */
    Lesson await() throws IOException {
        try {
            last.join();
        } catch (CompletionException e) {
            throw new IOException("training failed: " + e.getCause(), e);
        }
        if (!failure.isEmpty()) {
            throw new IOException("training failed: " + failure);
        }
        return lesson;
    }

    private Lesson learn(Corpus labelled) {
        if (labelled.articles().isEmpty()) {
            return original;
        }
        if (adapter == null) {
            adapter = new SiteAdapter(
                    before.model(), sample().stream().map(ArticleContext::of).toList());
        }
        SiteAdapter site = adapter;
        LabellingRoute.Result adapted = Routes.labelling(site, labelled, SEED).train(Progress.NONE);
        ParagraphClassifier after = ParagraphClassifier.of(adapted.model());
        Optional<AdaptationEffect> heldOut = adapted.heldOut();
        Set<String> done = labelled.articles().stream().map(Article::id).collect(Collectors.toSet());
        Set<Integer> numbers = IntStream.range(0, articles.size())
                .filter(article -> done.contains(articles.get(article).id()))
                .boxed()
                .collect(Collectors.toSet());
        return new Lesson(
                labelled.articles().size(),
                labelled.counted(),
                after,
                heldOut,
                heldOut.map(of -> Scores.of(before.model().labels(), of.after(), SEED)),
                LabellingOrder.of(after, articles, numbers),
                LatestEffect.of(site, after, inputs, labelled, SEED));
    }

    /** Returns an even sample of the articles. */
    private List<Article> sample() {
        int size = Math.min(MAX_UNLABELLED, articles.size());
        return IntStream.range(0, size)
                .mapToObj(i -> articles.get((int) ((long) i * articles.size() / size)))
                .toList();
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
