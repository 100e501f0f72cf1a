package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.builder.development.CleanedTexts.Text;
import org.parasift.builder.measures.StoryCounter;
import org.parasift.builder.measures.StoryCounter.Counts;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.wording.ReadLog;

/**
 * Texts that are only story, so that every removed word is lost. They have no sites, and are resampled by {@code unit}.
 *
 * @param unit {@code article}, or the field that texts with the same content share
 * @param step the set is a fixed sample of about one in this many texts
 */
record StorySet(String title, String file, String unit, int step, List<Layout> layouts) implements DevelopmentSet {
    /** Matches the words that fit in 72 columns, or one longer word. */
    private static final Pattern WRAPPED_LINE = Pattern.compile("(\\S.{0,71}|\\S+)(?:\\s+|$)");

    /** Lists the ways in which a text is presented to the models. */
    enum Layout {
        AS_FOUND(""),
        ONE_LINE(", one line"),
        WRAPPED(", wrapped");

        private final String suffix;

        Layout(String suffix) {
            this.suffix = suffix;
        }

        String apply(String text) {
            return switch (this) {
                case AS_FOUND -> text;
                case ONE_LINE -> text.replaceAll("(?U)\\s+", " ").strip();
                case WRAPPED ->
                    text.lines()
                            .filter(line -> !line.isBlank())
                            .map(line -> WRAPPED_LINE
                                    .matcher(line.strip())
                                    .replaceAll("$1\n")
                                    .strip())
                            .collect(Collectors.joining("\n\n"));
            };
        }
    }

    private record Story(String id, String unit, String text, Counts words) {}

    @Override
    public List<String> files() {
        return List.of(file);
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        Map<String, String> hashes = new HashMap<>();
        List<Story> stories = read(folder.resolve(file), hashes);
        if (stories.isEmpty()) {
            return List.of();
        }
        TrainingOverlap overlap = TrainingOverlap.ofFile(hashes, models);
        List<SetResult> results = new ArrayList<>();
        for (Layout layout : layouts) {
            CleanedTexts texts = new CleanedTexts(stories.parallelStream()
                    .map(story -> Text.clean(
                            story.id,
                            story.unit,
                            layout.apply(story.text),
                            story.words,
                            StoryCounter::countWords,
                            models))
                    .toList());
            Metric kept = texts.storyKept("words kept", seed);
            results.add(texts.result(title + layout.suffix, file, unit, overlap, List.of(kept), seed));
        }
        return List.copyOf(results);
    }

    private List<Story> read(Path path, Map<String, String> hashes) throws IOException {
        String unitField = unit.equals("article") ? "id" : unit;
        List<Story> stories = new ArrayList<>();
        JsonLines.read(path, List.of("id", "text", unitField), hashes, (json, line) -> {
            String id = json.path("id").asText();
            if (CleanedTexts.isSampled(id, step)) {
                String text = json.path("text").asText();
                stories.add(new Story(id, json.path(unitField).asText(), text, StoryCounter.countWords(text)));
            }
        });
        return stories.stream().filter(story -> story.words.story() > 0).toList();
    }
}
