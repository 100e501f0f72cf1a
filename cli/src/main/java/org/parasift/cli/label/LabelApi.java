package org.parasift.cli.label;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ShellWords;
import org.parasift.train.adapt.DecisionChange;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.eval.PairedComparison;
import org.parasift.train.eval.Scores;

/**
 * Handles the labelling page's JSON requests. Text is returned as plain strings, which the page inserts as text.
 * Thread-safe.
 */
public final class LabelApi implements AutoCloseable {
    /** Saves the adapted model. */
    public interface Output {
        /** Writes the model. The message of an exception is shown on the page. */
        void write(Model model) throws IOException;
    }

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> KINDS =
            List.of("teaser", "blurb", "repeat", "byline", "promo", "furniture", "off-topic");
    private static final String SPAM = "spam";
    private static final String ON_TOPIC = "on-topic";

    private static final int SHOWN_CHANGES = 40;

    private final Labelling labelling;
    private final SiteTraining training;
    private final Path file;
    private final Path model;
    private final Output output;
    private final List<String> inputs;
    private final boolean blind;
    private final Set<Integer> skipped = new HashSet<>();
    private final CountDownLatch end = new CountDownLatch(1);

    /**
     * Creates the API and starts training on any existing labels in the background.
     *
     * @param file the label file
     * @param inputs the input files and folders, for the command that the page displays
     * @param model the file that {@code output} writes
     */
    public LabelApi(
            Labelling labelling,
            ParagraphClassifier classifier,
            Path file,
            List<String> inputs,
            Path model,
            Output output)
            throws IOException {
        this(labelling, classifier, file, inputs, model, output, false);
    }

    /**
     * Creates the API, optionally for labelling a test set.
     *
     * @param blind whether to show the articles in random order and without suggestions
     */
    public LabelApi(
            Labelling labelling,
            ParagraphClassifier classifier,
            Path file,
            List<String> inputs,
            Path model,
            Output output,
            boolean blind)
            throws IOException {
        this.blind = blind;
        this.labelling = labelling;
        this.training = new SiteTraining(classifier, labelling.articles(), Set.copyOf(labelling.labelled()));
        this.file = file;
        this.inputs = List.copyOf(inputs);
        this.model = model;
        this.output = output;
        teach();
    }

    /** Schedules training. Synchronized so that the newest labels are always submitted last. */
    private synchronized void teach() throws IOException {
        training.teach(labelling.corpus(file.toString()));
    }

    /** Waits until the user stops the server from the page. */
    public void await() throws InterruptedException {
        end.await();
    }

    /** Handles a request, or returns null if the endpoint is unknown. */
    @Nullable
    JsonNode answer(String question, JsonNode asked) throws IOException {
        return switch (question) {
            case "state" -> state();
            case "next" -> next(asked.path("skip").asInt(-1));
            case "article" -> article(number(asked, "article", labelling.size()));
            case "label" -> label(asked);
            case "label-all" -> labelAll(asked);
            case "finish" -> finish(asked);
            case "undo" -> undo();
            case "try" -> tryIt();
            case "end" -> {
                end.countDown();
                yield state();
            }
            default -> null;
        };
    }

    private static int number(JsonNode asked, String name, int below) {
        int number = asked.path(name).asInt(-1);
        if (number < 0 || number >= below) {
            throw new IllegalArgumentException(name + " " + asked.path(name) + " (expected 0 to " + (below - 1) + ")");
        }
        return number;
    }

    // ---- articles

    private JsonNode next(int skip) {
        int next = -1;
        synchronized (skipped) {
            if (skip >= 0) {
                skipped.add(skip);
            }
            next = open(skipped);
            if (next < 0) {
                skipped.clear();
                next = open(Set.of(skip));
                next = next < 0 ? open(Set.of()) : next;
            }
        }
        return next < 0 ? JSON.createObjectNode().put("allDone", true) : article(next);
    }

    /** Returns a partly labelled article, or else the most informative one, or -1 if none is left. */
    private int open(Set<Integer> without) {
        for (int article : labelling.labelled()) {
            if (labelling.isBegun(article) && !without.contains(article)) {
                return article;
            }
        }
        for (int article : blind ? shuffled() : training.lesson().order()) {
            if (!labelling.isDone(article) && !without.contains(article)) {
                return article;
            }
        }
        return -1;
    }

    private List<Integer> shuffled() {
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, labelling.size()).boxed().toList());
        Collections.shuffle(order, new Random(1));
        return order;
    }

    private JsonNode article(int number) {
        List<Example> rows = labelling.rows(number);
        ObjectNode answer = JSON.createObjectNode();
        answer.put("article", number)
                .put("id", rows.get(0).article().id())
                .put("site", rows.get(0).site())
                .put("done", labelling.isDone(number))
                .put("title", labelling.title(number))
                .put("blind", blind);
        ArrayNode paragraphs = answer.putArray("paragraphs");
        if (blind) {
            rows.forEach(
                    row -> given(paragraphs.addObject().put("text", row.text()).put("proposed", ON_TOPIC), row));
            return answer;
        }
        Suggestions suggestions = new Suggestions(
                rows.get(0).configure(training.lesson().classifier()),
                rows.get(0).article());
        answer.put("offTopic", suggestions.isOffTopic()).put("notice", suggestions.notice());
        for (Example row : rows) {
            ObjectNode paragraph = paragraphs.addObject().put("text", row.text());
            suggestions.describe(row.paragraph(), paragraph);
            given(paragraph, row);
        }
        return answer;
    }

    private static void given(ObjectNode paragraph, Example row) {
        paragraph
                .put("label", row.label())
                .put("kind", row.kind())
                .put("sure", row.label().isEmpty() || row.sure() != Sure.NO);
    }

    // ---- labels

    private JsonNode label(JsonNode asked) throws IOException {
        int article = number(asked, "article", labelling.size());
        int paragraph = number(asked, "paragraph", labelling.rows(article).size());
        String label = labelOf(asked.path("label"));
        String kind = asked.path("kind").asText("");
        if (!kind.isEmpty() && !(KINDS.contains(kind) && label.equals(SPAM))) {
            throw new IllegalArgumentException("kind " + kind + " is not valid for label " + label);
        }
        boolean wasDone = labelling.isDone(article);
        labelling.label(article, paragraph, label, kind, asked.path("sure").asBoolean(true) ? Sure.YES : Sure.NO);
        if (wasDone || labelling.isDone(article)) {
            teach();
        }
        return changed(article, paragraph);
    }

    private JsonNode labelAll(JsonNode asked) throws IOException {
        int article = number(asked, "article", labelling.size());
        int paragraph = number(asked, "paragraph", labelling.rows(article).size());
        String label = labelOf(asked.path("label"));
        if (asked.has("story")) {
            labelling.keepStory(article, paragraph, labelsOf(asked.path("story"), article));
        } else {
            labelling.labelAll(article, paragraph, label);
        }
        teach();
        return changed(article, paragraph);
    }

    private static String labelOf(JsonNode asked) {
        if (!LabelFile.LABELS.contains(asked.asText())) {
            throw new IllegalArgumentException(
                    "label " + asked + " (expected " + String.join(" or ", LabelFile.LABELS) + ")");
        }
        return asked.asText();
    }

    private JsonNode finish(JsonNode asked) throws IOException {
        int article = number(asked, "article", labelling.size());
        List<String> shown = labelsOf(asked.path("shown"), article);
        labelling.finish(article, number(asked, "paragraph", shown.size()), shown, !blind);
        teach();
        return changed(article, 0);
    }

    private List<String> labelsOf(JsonNode asked, int article) {
        int paragraphs = labelling.rows(article).size();
        List<String> labels = new ArrayList<>();
        asked.forEach(label -> labels.add(labelOf(label)));
        if (labels.size() != paragraphs) {
            throw new IllegalArgumentException(labels.size() + " labels for " + paragraphs + " paragraphs");
        }
        return labels;
    }

    private JsonNode undo() throws IOException {
        Optional<int[]> undone = labelling.undo();
        if (undone.isEmpty()) {
            return JSON.createObjectNode().put("nothing", true);
        }
        teach();
        return changed(undone.get()[0], undone.get()[1]);
    }

    private ObjectNode changed(int article, int paragraph) {
        ObjectNode answer = JSON.createObjectNode().put("article", article).put("paragraph", paragraph);
        ArrayNode paragraphs = answer.putArray("paragraphs");
        labelling.rows(article).forEach(row -> given(paragraphs.addObject(), row));
        answer.set("state", state());
        return answer;
    }

    // ---- training state

    private ObjectNode state() {
        SiteTraining.Lesson lesson = training.lesson();
        ObjectNode state = JSON.createObjectNode();
        state.put("file", file.toString())
                .put("articles", labelling.size())
                .put("done", labelling.done())
                .put("learned", lesson.labelled())
                .put("working", training.isWorking())
                .put("failure", training.failure())
                .put("settled", lesson.latest().isSettled())
                .put("lately", lesson.latest().articles())
                .put("changedLately", lesson.latest().changed())
                .put("paragraphs", lesson.latest().paragraphs());
        List<Example> counted = labelling.labelled().stream()
                .flatMap(number -> labelling.rows(number).stream())
                .filter(Example::counts)
                .toList();
        state.put("labels", counted.size())
                .put(
                        "accepted",
                        counted.stream()
                                .filter(row -> row.metadata().accepted())
                                .count());
        ArrayNode labelled = state.putArray("labelled");
        labelling.labelled().forEach(number -> labelled.addObject()
                .put("article", number)
                .put("id", labelling.rows(number).get(0).article().id())
                .put("title", labelling.title(number))
                .put("first", beginning(labelling.rows(number)))
                .put("unsure", unsure(labelling.rows(number))));
        if (lesson.heldOut().isPresent() && lesson.after().isPresent()) {
            PairedComparison comparison = lesson.heldOut().get();
            Scores.Interval interval =
                    lesson.after().get().intervals().getOrDefault("f1 " + SPAM, Scores.Interval.UNKNOWN);
            state.putObject("figure")
                    .put("before", comparison.f1().a())
                    .put("after", comparison.f1().b())
                    .put("known", interval.isKnown())
                    .put("low", interval.low())
                    .put("high", interval.high())
                    .put("articles", comparison.articles())
                    .put("sentence", comparison.sentence("the original model", "the adapted model"));
        }
        return state;
    }

    /** Returns the first story paragraph, which identifies an article that has no title. */
    private static String beginning(List<Example> rows) {
        return rows.stream()
                .filter(row -> row.label().equals(ON_TOPIC))
                .findFirst()
                .orElse(rows.get(0))
                .text();
    }

    private static long unsure(List<Example> rows) {
        return rows.stream()
                .filter(row -> !row.label().isEmpty() && row.sure() == Sure.NO)
                .count();
    }

    /** Returns whether the second model is significantly worse than the first. */
    static boolean isWorse(PairedComparison comparison) {
        return comparison.isClear() && comparison.f1().value() < 0;
    }

    private JsonNode tryIt() throws IOException {
        try {
            training.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            throw new IOException("training failed: " + e.getCause(), e);
        }
        SiteTraining.Lesson lesson = training.lesson();
        if (!training.failure().isEmpty()) {
            throw new IOException("training failed: " + training.failure());
        }
        ObjectNode answer = JSON.createObjectNode();
        answer.set("state", state());
        List<DecisionChange> changes = training.changes();
        long dropped = changes.stream().filter(LabelApi::isDropped).count();
        answer.put("dropped", dropped).put("kept", changes.size() - dropped);
        ArrayNode shown = answer.putArray("changes");
        changes.stream().limit(SHOWN_CHANGES).forEach(change -> {
            Example row = labelling.rows(change.article()).get(change.paragraph());
            shown.addObject()
                    .put("article", change.article())
                    .put("id", row.article().id())
                    .put("text", row.text())
                    .put("dropped", isDropped(change));
        });
        boolean worse = lesson.heldOut().filter(LabelApi::isWorse).isPresent();
        answer.put("paragraphs", training.paragraphs())
                .put("worse", worse)
                .put(
                        "unknown",
                        lesson.heldOut().filter(PairedComparison::isClear).isEmpty());
        if (!worse) {
            output.write(lesson.classifier().model());
            answer.put("model", model.toString()).put("command", command());
        }
        return answer;
    }

    private static boolean isDropped(DecisionChange change) {
        return change.after() == Decision.DROP;
    }

    /** Builds the command that cleans the input with the adapted model. */
    private String command() {
        List<String> words = new ArrayList<>(List.of("parasift", "clean", "-m", model.toString()));
        words.addAll(inputs);
        String table =
                inputs.size() == 1 ? inputs.get(0).replaceFirst("\\.(csv|tsv|jsonl)(\\.\\w+)?$", ".clean.$1") : "";
        words.addAll(table.isEmpty() || inputs.contains(table) ? List.of("--out-dir", "clean/") : List.of("-o", table));
        return ShellWords.line(words);
    }

    /** Returns the message printed on exit. */
    public String summary() {
        return Figures.count(labelling.done(), "article") + " labelled in " + file;
    }

    @Override
    public void close() {
        training.close();
    }
}
