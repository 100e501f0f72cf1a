package org.parasift.builder.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.builder.examples.LabelTable;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.NewsExamples.Source;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;

/**
 * Reads the articles that were labelled because an earlier model found them hard. They train the model, but are not
 * representative, so nothing is calibrated on them. Each label file is named after the data file that has its texts.
 */
public final class SelectedArticles {
    /** The subfolder of the label folder for English articles. */
    public static final String ENGLISH = "selected/english";

    /** The subfolder for articles in other languages. */
    public static final String OTHER_LANGUAGES = "selected/other-languages";

    /** The subfolder for articles in other languages that were drawn at random, in the same form. Only a network uses them. */
    public static final String DRAWN = "languages/drawn";

    private static final String SUFFIX = ".jsonl.xz";

    /** The pages that the extractors read. The output of an extractor has no site or language of its own. */
    private static final String EXTRACTED_PAGES = "html/html-dev";

    private static final List<String> DATA_FILES = List.of(
            "text-news",
            "languages/text-multi",
            "languages/more-pool",
            "html/dev-trafilatura",
            "html/dev-readability",
            "html/html-more",
            "topics/news-pool",
            "topics/multi-pool");

    private SelectedArticles() {}

    /**
     * Joins the labels in a subfolder with their texts. Throws {@link InputException} if a label does not match a paragraph.
     *
     * @param subfolder {@link #ENGLISH}, {@link #OTHER_LANGUAGES} or {@link #DRAWN}; label folders of earlier versions lack them
     * @param hashes receives the SHA-256 hash of every file read
     */
    public static List<LanguageText> read(Path data, Path labels, String subfolder, Map<String, String> hashes)
            throws IOException {
        List<LanguageText> articles = new ArrayList<>();
        for (String dataFile : DATA_FILES) {
            String name = subfolder + "/" + Path.of(dataFile).getFileName() + ".csv";
            if (Files.exists(labels.resolve(name))) {
                LabelTable table = LabelTable.read(labels.resolve(name));
                hashes.put(name, table.hash());
                Map<String, JsonNode> records = records(data.resolve(dataFile + SUFFIX), table, hashes);
                Map<String, JsonNode> origins = dataFile.startsWith("html/dev-")
                        ? records(data.resolve(EXTRACTED_PAGES + SUFFIX), table, hashes)
                        : records;
                articles.addAll(join(labels.resolve(name), table, records, origins));
            }
        }
        return articles;
    }

    /** Returns the labelled records of a data file by ID. */
    private static Map<String, JsonNode> records(Path file, LabelTable table, Map<String, String> hashes)
            throws IOException {
        Set<String> ids = table.rows().stream().map(LabelTable.Row::article).collect(Collectors.toSet());
        Map<String, JsonNode> records = new HashMap<>();
        if (!ids.isEmpty()) {
            JsonLines.read(file, List.of("id"), hashes, (record, line) -> {
                if (ids.contains(record.path("id").asText())) {
                    records.put(record.path("id").asText(), record);
                }
            });
        }
        return records;
    }

    private static List<LanguageText> join(
            Path file, LabelTable table, Map<String, JsonNode> records, Map<String, JsonNode> origins) {
        List<Example> rows = NewsExamples.join(
                file, table, id -> source(records.get(id), origins.get(id)), "the data file of that name");
        List<LanguageText> texts = new ArrayList<>();
        Example.byArticle(rows).forEach((id, own) -> {
            String language =
                    Objects.requireNonNull(origins.get(id)).path("language").asText();
            texts.add(new LanguageText(language.isEmpty() ? LanguageText.UNNAMED : language, false, own));
        });
        return texts;
    }

    private static Optional<Source> source(@Nullable JsonNode record, @Nullable JsonNode origin) {
        if (record == null || origin == null) {
            return Optional.empty();
        }
        // A web page has the text of its article in "body".
        String text = record.path(record.has("text") ? "text" : "body").asText();
        return Optional.of(
                new Source(text, NewsExamples.domain(origin.path("site").asText())));
    }
}
