package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.parasift.builder.development.CleanedTexts.Damage;
import org.parasift.builder.development.CleanedTexts.Text;
import org.parasift.builder.measures.Retention;
import org.parasift.builder.measures.StoryCounter.Counts;
import org.parasift.train.internal.markup.JsonLines;

/** Unlabelled texts that are almost entirely story, with one result per genre. They are resampled by article. */
record GenreSet(String file) implements GroupedSet<GenreSet.Story> {
    static final Damage DAMAGE = new Damage(GenreSet::isDamaged, "emptied texts", text -> text.storyKept() < 0.1);

    /** A short post may lose a date or a sign-off without being damaged. */
    private static final int TOLERATED_CHARS = 300;

    private static final Pattern LINE_BREAK = Pattern.compile("\\R");
    private static final Pattern WHITESPACE = Pattern.compile("(?U)\\s+");

    record Story(String id, String text, Counts characters) {}

    @Override
    public SetResult score(String genre, List<Story> stories, ModelPair models, TrainingOverlap overlap, long seed) {
        List<Text> cleaned = stories.parallelStream()
                .map(story -> Text.clean(story.id, story.id, story.text, story.characters, GenreSet::count, models))
                .toList();
        CleanedTexts texts = new CleanedTexts(cleaned, DAMAGE);
        Metric kept = texts.storyKept("characters kept", seed);
        return texts.result("Genre, " + genre, file, "article", overlap, List.of(kept), seed);
    }

    @Override
    public Map<String, List<Story>> read(Path path, Map<String, String> hashes) throws IOException {
        Map<String, List<Story>> genres = new TreeMap<>();
        JsonLines.read(path, List.of("id", "genre", "text"), hashes, (json, line) -> {
            String text = json.path("text").asText();
            Story story = new Story(json.path("id").asText(), text, count(text));
            if (story.characters.story() > 0) {
                genres.computeIfAbsent(json.path("genre").asText(), genre -> new ArrayList<>())
                        .add(story);
            }
        });
        return genres;
    }

    /** Counts the code points other than whitespace. A repeated line counts once, so removing a repeat is no loss. */
    static Counts count(String text) {
        int characters = LINE_BREAK
                .splitAsStream(text)
                .map(line -> WHITESPACE.matcher(line).replaceAll(""))
                .distinct()
                .mapToInt(line -> line.codePointCount(0, line.length()))
                .sum();
        return new Counts(characters, 0);
    }

    private static boolean isDamaged(Retention text) {
        return text.isDamaged() && text.before().story() - text.after().story() > TOLERATED_CHARS;
    }
}
