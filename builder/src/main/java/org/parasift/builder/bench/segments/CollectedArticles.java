package org.parasift.builder.bench.segments;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.parasift.builder.segments.LabelledLines.Label;
import org.parasift.builder.segments.Scrape;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.text.Hashes;

/** Reads articles that their collectors flattened. A label file gives the offsets of their boilerplate. */
final class CollectedArticles {
    private static final CSVFormat WITH_HEADER =
            CSVFormat.DEFAULT.builder().setHeader().setSkipHeaderRecord(true).get();

    private CollectedArticles() {}

    /** Returns the articles by site, and adds the hash of every file to {@code hashes}. */
    static SortedMap<String, List<Scrape>> read(Path data, Path labels, Map<String, String> hashes) throws IOException {
        hashes.put("segments/" + labels.getFileName(), Hashes.sha256(Files.readAllBytes(labels)));
        Map<String, List<CSVRecord>> spans = new LinkedHashMap<>();
        try (Reader in = Files.newBufferedReader(labels)) {
            WITH_HEADER
                    .parse(in)
                    .forEach(row -> spans.computeIfAbsent(row.get("article"), id -> new ArrayList<>())
                            .add(row));
        }
        Map<String, JsonNode> records = new HashMap<>();
        for (String file : spans.values().stream()
                .map(rows -> rows.getFirst().get("file"))
                .distinct()
                .toList()) {
            JsonLines.read(data.resolve(file), List.of("id", "text"), hashes, (json, line) -> {
                if (spans.containsKey(json.path("id").asText())) {
                    records.put(json.path("id").asText(), json);
                }
            });
        }
        SortedMap<String, List<Scrape>> bySite = new TreeMap<>();
        spans.forEach((id, rows) -> {
            JsonNode record = records.get(id);
            if (record == null) {
                CSVRecord row = rows.getFirst();
                throw new InputException(
                        labels.toString(), row.getRecordNumber() + 1, "article " + id, "an id in " + row.get("file"));
            }
            bySite.computeIfAbsent(record.path("site").asText(), site -> new ArrayList<>())
                    .add(labelled(record.path("text").asText(), rows));
        });
        return bySite;
    }

    /** Labels the spans, which are in text order, as boilerplate, and all else as story. */
    private static Scrape labelled(String text, List<CSVRecord> spans) {
        Scrape scrape = new Scrape();
        for (CSVRecord span : spans) {
            int start = Integer.parseInt(span.get("start"));
            int end = Integer.parseInt(span.get("end"));
            addStory(text.substring(scrape.length(), start), scrape);
            scrape.addParagraph(
                    text.substring(start, end), span.get("sure").equals("yes") ? Label.SPAM : Label.UNKNOWN);
        }
        addStory(text.substring(scrape.length()), scrape);
        return scrape;
    }

    /** The story's paragraphs end at line breaks and at runs of spaces. Whitespace around them has no label. */
    private static void addStory(String text, Scrape scrape) {
        for (String line : text.split("(?<=\\n|\\h\\h)", -1)) {
            int start = line.length() - line.stripLeading().length();
            String paragraph = line.strip();
            scrape.addParagraph(line.substring(0, start), Label.UNKNOWN);
            scrape.addParagraph(paragraph, Label.STORY);
            scrape.addParagraph(line.substring(start + paragraph.length()), Label.UNKNOWN);
        }
    }
}
