package org.parasift.builder.unrelated;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Source;
import org.parasift.builder.unrelated.Text.Subject;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;

/** Reads the files that only this pass needs, records their hashes, and throws {@link InputException} if one is malformed. */
final class TextFiles {
    /** Replaces every address in the real paragraphs, and so would give them away. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\S*example\\.com\\S*");

    private TextFiles() {}

    /** Reads real paragraphs. One without a language is English, and one without a document is its own. */
    static List<Text> real(Path file, List<String> fields, SortedMap<String, String> hashes) throws IOException {
        List<Text> texts = new ArrayList<>();
        JsonLines.read(file, fields, hashes, (json, number) -> {
            String text = PLACEHOLDER.matcher(json.path("text").asText()).replaceAll("");
            texts.add(new Text(
                    json.path("language").asText(LanguageDetector.ENGLISH),
                    Subject.ANY,
                    Source.LABELLED,
                    json.path("doc").asText(text),
                    List.of(new Line(kind(json.path("kind").asText(), file, number), text))));
        });
        return texts;
    }

    /** Reads model-written articles and paragraphs. */
    static List<Text> written(Path file, SortedMap<String, String> hashes) throws IOException {
        List<Text> texts = new ArrayList<>();
        JsonLines.read(
                file, List.of("language", "topic"), hashes, (json, number) -> texts.add(written(json, file, number)));
        return texts;
    }

    private static Text written(JsonNode json, Path file, long number) {
        List<Line> lines = new ArrayList<>();
        for (JsonNode line : json.path("lines")) {
            lines.add(new Line(
                    kind(line.path(0).asText(), file, number), line.path(1).asText()));
        }
        if (lines.isEmpty() || lines.stream().anyMatch(line -> line.text().isBlank())) {
            throw new InputException(file.toString(), number, "a text is missing", "lines of [kind, text]");
        }
        Subject subject = json.path("topic").asText().equals("geopolitics") ? Subject.GEOPOLITICS : Subject.ANY;
        return new Text(
                json.path("language").asText(),
                subject,
                Source.WRITTEN,
                lines.getFirst().text(),
                lines);
    }

    private static Kind kind(String name, Path file, long number) {
        return switch (name) {
            case "story" -> Kind.STORY;
            case "digression" -> Kind.DIGRESSION;
            case "celebrity", "entertainment", "gadget", "lifestyle", "recipe", "sport" -> Kind.SOFT_NEWS;
            case "advert", "appeal", "comment-spam", "scam" -> Kind.ADVERTISEMENT;
            case "notice" -> Kind.NOTICE;
            case "boilerplate", "teaser" -> Kind.BOILERPLATE;
            default ->
                throw new InputException(
                        file.toString(), number, "kind '" + name + "'", "one that builder/labels/README.md lists");
        };
    }
}
