package org.parasift.train.internal.labelling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.output.FileChecksum;
import org.parasift.io.internal.problem.CommandLineWording;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.tuning.AdaptationEffect;
import org.parasift.train.internal.tuning.LabelAgreement;
import org.parasift.train.internal.tuning.TopicCounts;

/**
 * Saves the adapted model, and tells the page what it changes. The user must confirm a model that scores worse, and the
 * replacement of any file that this object has not written. Thread-safe.
 */
public final class ModelSaving {
    /** Writes the adapted model. */
    public interface Writer {
        /** Writes the model. The message of an exception is shown on the page. */
        void write(Model model) throws IOException;
    }

    /**
     * Where the adapted model goes.
     *
     * @param file the file that {@code writer} writes
     * @param command the command that cleans the input with that file
     */
    public record Output(Path file, String command, Writer writer) {}

    private record Comparison(Model model, ObjectNode json) {}

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Output output;
    private final ArticleCleaner original;
    private final Function<Model, ArticleCleaner> cleaners;
    private final ComparedInput input;

    /** The checksum of the file as it was last saved. */
    private String saved = "";

    /** Kept so that a confirmation does not clean the input again. */
    private @Nullable Comparison last;

    /**
     * Prepares to save models.
     *
     * @param original the cleaner that {@code clean} builds for the original model
     * @param cleaners builds the one that it would use for a saved model
     */
    public ModelSaving(
            Output output, ArticleCleaner original, Function<Model, ArticleCleaner> cleaners, ComparedInput input) {
        this.output = output;
        this.original = original;
        this.cleaners = cleaners;
        this.input = input;
    }

    /**
     * Saves a lesson's model, or else says what the user must confirm. In the request, {@code anyway} accepts a worse
     * model, and {@code replace} repeats the checksum of the file that the page has asked about.
     */
    synchronized ObjectNode save(SiteTraining.Lesson lesson, Labelling page, JsonNode request) throws IOException {
        Model model = lesson.classifier().model();
        if (last == null || !last.model.equals(model)) {
            last = new Comparison(model, compare(cleaners.apply(model), page));
        }
        ObjectNode answer = review(lesson).set("changes", last.json);
        if (objection(model, lesson.heldOut()).isPresent()
                && !request.path("anyway").asBoolean()) {
            return answer;
        }
        Path file = output.file;
        String existing = FileChecksum.of(file);
        if (Files.isRegularFile(file)
                && !existing.equals(saved)
                && !existing.equals(request.path("replace").asText())) {
            answer.putObject("existing")
                    .put("file", file.toString())
                    .put("modified", Files.getLastModifiedTime(file).toMillis())
                    .put("checksum", existing);
            return answer;
        }
        output.writer.write(model);
        saved = FileChecksum.of(file);
        return answer.put("model", file.toString()).put("command", output.command);
    }

    /** Says what a model does worse in cross-validation, for its paragraphs or else for its topic filter. */
    static Optional<String> objection(Model model, Optional<AdaptationEffect> heldOut) {
        return heldOut.flatMap(AdaptationEffect::objection)
                .or(() -> TopicCounts.of(model.manifest())
                        .filter(counts -> counts.lostAfter() > counts.lostBefore())
                        .map(counts -> "loses " + counts.lostAfter() + " of "
                                + NumberFormats.count(counts.relevant(), "relevant article") + " instead of "
                                + counts.lostBefore()));
    }

    /** Says how the model scores, and which labels it has not learned. */
    private static ObjectNode review(SiteTraining.Lesson lesson) {
        Model model = lesson.classifier().model();
        boolean isClear =
                lesson.heldOut().filter(effect -> effect.comparison().isClear()).isPresent();
        ObjectNode answer = JSON.createObjectNode()
                .put("objection", objection(model, lesson.heldOut()).orElse(""))
                .put("unknown", !isClear)
                .put("leftOut", Integer.parseInt(model.manifest().getOrDefault(FineTuner.LEFT_OUT, "0")));
        ArrayNode missed = answer.putArray("missed");
        new LabelAgreement(model, lesson.labels())
                .unfollowed()
                .forEach(group ->
                        missed.add(group.problem() + ". " + group.advice().text(CommandLineWording.OPTIONS)));
        return answer;
    }

    /** An input that has become unreadable must not prevent saving, so the sample is then used instead. */
    private ObjectNode compare(ArticleCleaner adapted, Labelling page) throws IOException {
        Optional<ComparedInput.Articles> whole = input.beyondSample();
        String failure = "";
        if (whole.isPresent()) {
            try {
                CleaningChanges changes = CleaningChanges.between(original, adapted, whole.get(), page);
                if (changes.articles < input.size()) {
                    failure = "it has lost articles since the start";
                }
                if (changes.articles >= input.sample().size()) {
                    return json(changes).put("failure", failure);
                }
            } catch (IOException | UncheckedIOException | MalformedDataException e) {
                failure = IoMessages.problemOf(e).toString();
            }
        }
        return json(CleaningChanges.between(original, adapted, input.sample()::forEach, page))
                .put("failure", failure);
    }

    private ObjectNode json(CleaningChanges changes) {
        ObjectNode json = JSON.createObjectNode()
                .put("inputSize", input.size())
                .put("articles", changes.articles)
                .put("paragraphs", changes.paragraphs);
        put(changes.before, json.putObject("before"));
        put(changes.after, json.putObject("after"));
        put(changes.lost, json.putObject("lost"));
        put(changes.gained, json.putObject("gained"));
        return json;
    }

    private static void put(CleaningChanges.Totals totals, ObjectNode to) {
        to.put("keptArticles", totals.keptArticles())
                .put("removedParagraphs", totals.removedParagraphs())
                .put("removedSegments", totals.removedSegments());
    }

    private static void put(CleaningChanges.Removals removals, ObjectNode to) {
        to.put("paragraphs", removals.paragraphs).put("listable", removals.listable);
        ArrayNode articles = to.putArray("articles");
        removals.articles.forEach(change -> add(change.article(), articles).put("offTopic", change.offTopic()));
        ArrayNode listed = to.putArray("listed");
        removals.listed.forEach(change -> add(change.article(), listed)
                .put("fraction", change.fraction())
                .put("paragraph", change.paragraph())
                .put("whole", change.whole())
                .put("text", change.text()));
    }

    private static ObjectNode add(CleaningChanges.Name name, ArrayNode to) {
        return to.addObject().put("article", name.number()).put("id", name.id()).put("heading", name.heading());
    }
}
