package org.parasift.train.internal.labelling;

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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.eval.PairedComparison;
import org.parasift.train.internal.tuning.StoryLoss;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Handles the labelling page's JSON requests. Text is returned as plain strings, which the page inserts as text.
 * Thread-safe.
 */
public final class LabelApi implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> KINDS =
            List.of("teaser", "blurb", "repeat", "byline", "promo", "furniture", "off-topic");
    private static final String SPAM = "spam";
    private static final String ON_TOPIC = "on-topic";

    private final Labelling labelling;
    private final SiteTraining training;
    private final Path file;
    private final ModelSaving saving;
    private final boolean blind;
    private final Set<Integer> skipped = new HashSet<>();
    private final CountDownLatch end = new CountDownLatch(1);

    /**
     * Creates the API and starts training on any existing labels in the background.
     *
     * @param file the label file
     * @param blind whether to show the articles in random order and without suggestions, for labelling a test set
     */
    public LabelApi(Labelling labelling, ParagraphClassifier classifier, Path file, ModelSaving saving, boolean blind)
            throws IOException {
        this.blind = blind;
        this.labelling = labelling;
        this.training = new SiteTraining(classifier, labelling.inputs(), Set.copyOf(labelling.labelled()));
        this.file = file;
        this.saving = saving;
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
    public @Nullable JsonNode answer(String endpoint, JsonNode request) throws IOException {
        return switch (endpoint) {
            case "state" -> state();
            case "next" -> next(request.path("skip").asInt(-1));
            case "article" -> article(number(request, "article", labelling.size()));
            case "label" -> label(request);
            case "label-all" -> labelAll(request);
            case "off-topic" -> offTopic(request);
            case "finish" -> finish(request);
            case "undo" -> undo();
            case "try" -> saving.save(training.await(), labelling, request).set("state", state());
            case "end" -> {
                end.countDown();
                yield state();
            }
            default -> null;
        };
    }

    private static int number(JsonNode request, String name, int below) {
        int number = request.path(name).asInt(-1);
        if (number < 0 || number >= below) {
            throw new IllegalArgumentException(
                    name + " " + request.path(name) + " (expected 0 to " + (below - 1) + ")");
        }
        return number;
    }

    private JsonNode next(int skip) {
        Optional<Integer> next;
        synchronized (skipped) {
            skipped.add(skip);
            next = open(skipped);
            if (next.isEmpty()) {
                skipped.clear();
                next = open(Set.of(skip)).or(() -> open(Set.of()));
            }
        }
        return next.map(this::article).orElse(JSON.createObjectNode().put("allDone", true));
    }

    /** Returns a partly labelled article, or else the next one in order. */
    private Optional<Integer> open(Set<Integer> without) {
        List<Integer> order = blind ? shuffled() : training.lesson().order();
        return Stream.concat(labelling.labelled().stream(), order.stream())
                .filter(article -> !labelling.isDone(article) && !without.contains(article))
                .findFirst();
    }

    private List<Integer> shuffled() {
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, labelling.size()).boxed().toList());
        Collections.shuffle(order, new Random(1));
        return order;
    }

    private JsonNode article(int number) {
        List<Example> rows = labelling.rows(number);
        Example first = rows.getFirst();
        ObjectNode answer = JSON.createObjectNode()
                .put("article", number)
                .put("id", first.article().id())
                .put("site", first.site())
                .put("done", labelling.isDone(number))
                .put("title", labelling.title(number))
                .put("blind", blind);
        ArrayNode paragraphs = answer.putArray("paragraphs");
        for (Example row : rows) {
            ObjectNode paragraph = paragraphs.addObject().put("text", row.text());
            given(paragraph.put("proposed", ON_TOPIC).put("story", ON_TOPIC), row);
        }
        if (!blind) {
            Suggestions.addTo(answer, training.lesson().classifier(), first.input());
            if (!labelling.isOffTopic(number)) { // its paragraphs were not learned
                Suggestions.addDroppedStory(answer, training.original(), rows);
            }
        }
        return answer;
    }

    private static void given(ObjectNode paragraph, Example row) {
        paragraph
                .put("label", row.label())
                .put("kind", row.kind())
                .put("sure", row.label().isEmpty() || row.sure() != Sure.NO);
    }

    private JsonNode label(JsonNode request) throws IOException {
        int article = number(request, "article", labelling.size());
        int paragraph = number(request, "paragraph", labelling.rows(article).size());
        String label = labelOf(request.path("label"));
        String kind = request.path("kind").asText("");
        if (!kind.isEmpty() && !(KINDS.contains(kind) && label.equals(SPAM))) {
            throw new IllegalArgumentException("kind " + kind + " is not valid for label " + label);
        }
        int last = request.has("last")
                ? number(request, "last", labelling.rows(article).size())
                : paragraph;
        if (last < paragraph) {
            throw new IllegalArgumentException("last " + last + " (expected at least " + paragraph + ")");
        }
        Sure sure = request.path("sure").asBoolean(true) ? Sure.YES : Sure.NO;
        labelling.label(article, paragraph, last, label, kind, sure);
        teach();
        return changed(article, paragraph);
    }

    private JsonNode labelAll(JsonNode request) throws IOException {
        int article = number(request, "article", labelling.size());
        int paragraph = number(request, "paragraph", labelling.rows(article).size());
        String label = labelOf(request.path("label"));
        if (request.has("story")) {
            labelling.keepStory(article, paragraph, labelsOf(request.path("story"), article), !blind);
        } else {
            labelling.labelAll(article, paragraph, label);
        }
        teach();
        return changed(article, paragraph);
    }

    private JsonNode offTopic(JsonNode request) throws IOException {
        int article = number(request, "article", labelling.size());
        int paragraph = number(request, "paragraph", labelling.rows(article).size());
        labelling.markOffTopic(article, paragraph);
        teach();
        return changed(article, paragraph);
    }

    private static String labelOf(JsonNode request) {
        if (!LabelFile.LABELS.contains(request.asText())) {
            throw new IllegalArgumentException(
                    "label " + request + " (expected " + String.join(" or ", LabelFile.LABELS) + ")");
        }
        return request.asText();
    }

    private JsonNode finish(JsonNode request) throws IOException {
        int article = number(request, "article", labelling.size());
        List<String> shown = labelsOf(request.path("shown"), article);
        labelling.finish(article, number(request, "paragraph", shown.size()), shown, !blind);
        teach();
        return changed(article, 0);
    }

    private List<String> labelsOf(JsonNode request, int article) {
        int paragraphs = labelling.rows(article).size();
        List<String> labels = new ArrayList<>();
        request.forEach(label -> labels.add(labelOf(label)));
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
        return answer.set("state", state());
    }

    private ObjectNode state() {
        boolean working = training.isWorking(); // read first, or an outdated lesson could pass for the last one
        SiteTraining.Lesson lesson = training.lesson();
        ObjectNode state = JSON.createObjectNode();
        state.put("file", file.toString())
                .put("articles", labelling.size())
                .put("done", labelling.done())
                .put("learned", lesson.labelled())
                .put("working", working)
                .put("failure", training.failure())
                .put("settled", lesson.latest().isSettled())
                .put("lately", lesson.latest().articles())
                .put("changedLately", lesson.latest().changed())
                .put("paragraphs", lesson.latest().paragraphs());
        state.put("filterOff", training.hasTurnedFilterOff(lesson));
        topicLines(lesson).forEach(state.putArray("topic")::add);
        ArrayNode labelled = state.putArray("labelled");
        List<Example> counted = new ArrayList<>();
        for (int number : labelling.labelled()) {
            List<Example> rows = labelling.rows(number);
            rows.stream().filter(Example::isCounted).forEach(counted::add);
            // The first story paragraph identifies an article that has no title.
            Example first = rows.stream()
                    .filter(row -> row.label().equals(ON_TOPIC))
                    .findFirst()
                    .orElse(rows.getFirst());
            long unsure = rows.stream()
                    .filter(row -> !row.label().isEmpty() && !row.isCounted())
                    .count();
            labelled.addObject()
                    .put("article", number)
                    .put("id", first.article().id())
                    .put("title", labelling.title(number))
                    .put("first", first.text())
                    .put("done", labelling.isDone(number))
                    .put("offTopic", labelling.isOffTopic(number))
                    .put("unsure", unsure);
        }
        long accepted =
                counted.stream().filter(row -> row.metadata().accepted()).count();
        state.put("labels", counted.size()).put("accepted", accepted);
        if (lesson.heldOut().isPresent() && lesson.after().isPresent()) {
            PairedComparison comparison = lesson.heldOut().get().comparison();
            StoryLoss story = lesson.heldOut().get().story();
            Scores.Interval interval =
                    lesson.after().get().intervals().getOrDefault("f1 " + SPAM, Scores.Interval.UNKNOWN);
            state.putObject("figure")
                    .put("before", comparison.f1().a())
                    .put("after", comparison.f1().b())
                    .put("keptBefore", story.keptBefore())
                    .put("keptAfter", story.keptAfter())
                    .put("known", interval.isKnown())
                    .put("low", interval.low())
                    .put("high", interval.high())
                    .put("gainKnown", comparison.f1().interval().isKnown())
                    .put("gainLow", comparison.f1().interval().low())
                    .put("gainHigh", comparison.f1().interval().high())
                    .put("articles", comparison.articles())
                    .put("sentence", sentence(comparison));
        }
        return state;
    }

    /** Says which model is better. Models that agree on the labelled articles may still differ on the others. */
    private static String sentence(PairedComparison comparison) {
        return comparison.units().differing() == 0
                ? "in cross-validation, both models agree on your labelled paragraphs. They can differ on other text."
                : comparison.sentence("the original model", "the adapted model");
    }

    /** Says what the labels have done to the topic filter. Before the first, the manifest describes an earlier training. */
    private static List<String> topicLines(SiteTraining.Lesson lesson) {
        return lesson.labelled() == 0
                ? List.of()
                : TopicSetting.describe(lesson.classifier().model());
    }

    /** Returns the message printed on exit. */
    public String summary() {
        SiteTraining.Lesson lesson = training.lesson();
        int done = labelling.done();
        int unfinished = labelling.labelled().size() - done;
        return NumberFormats.grouped(done) + " of " + NumberFormats.count(labelling.size(), "article") + " done"
                + (unfinished > 0 ? ", and " + NumberFormats.grouped(unfinished) + " unfinished," : "") + " in " + file
                + (training.hasTurnedFilterOff(lesson)
                        ? "\ntopic     " + topicLines(lesson).getFirst()
                        : "");
    }

    @Override
    public void close() {
        training.close();
    }
}
