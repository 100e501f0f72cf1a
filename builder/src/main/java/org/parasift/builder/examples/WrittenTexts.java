package org.parasift.builder.examples;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.text.Hashes;

/**
 * Model-written paragraphs of kinds that are rare in the labelled data. Each kind is a file with one paragraph per line, which
 * may contain the placeholders of {@link Phrases}.
 *
 * <p>The paragraphs become rows of pseudo-sites. Cross-validation by site then holds them out like real text.
 */
public enum WrittenTexts {
    APPEALS(true),
    ABOUT(true),
    BIOGRAPHIES(true),
    COMMENTS(true),
    ERRORS(true),
    /** Short site text that scrapers attach to a paragraph. */
    PROMPTS(true),
    /** Story paragraphs that resemble appeals, about-us text or biographies. */
    LOOKALIKES(false),
    /** Story paragraphs that resemble reader comments. */
    VOICES(false),
    /** Short closing sentences. */
    ENDINGS(false),
    /** First-person paragraphs of opinion columns. */
    COLUMNS(false),
    /** Headlines in other languages, which are too short for the language check. */
    HEADLINES(false);

    /** The subfolder of the label folder that holds the files. */
    private static final String FOLDER = "synthetic";

    private static final String ID = NewsExamples.WEB_PAGE + "written:";
    private static final int SITES = 20;

    private final boolean spam;

    WrittenTexts(boolean spam) {
        this.spam = spam;
    }

    /** Reads the file of each kind from a label folder, and records their hashes. */
    public static List<Example> read(Path labels, Map<String, String> hashes) throws IOException {
        List<Example> rows = new ArrayList<>();
        for (WrittenTexts kind : values()) {
            String name = kind.name().toLowerCase(Locale.ROOT) + ".txt";
            byte[] bytes = Files.readAllBytes(labels.resolve(FOLDER).resolve(name));
            hashes.put(name, Hashes.sha256(bytes));
            new String(bytes, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .forEach(line -> rows.add(kind.row(line, rows.size())));
        }
        return rows;
    }

    private Example row(String text, int number) {
        String label = spam ? NewsExamples.SPAM : NewsExamples.ON_TOPIC;
        return new Example(Article.of(ID + number, List.of(text)), 0, label, name(), Sure.YES, ID + number % SITES, 0);
    }

    public static boolean isWritten(Example row) {
        return row.article().id().startsWith(ID);
    }

    /** Returns the paragraphs of some kinds that are among the rows, with their placeholders. */
    public static List<String> in(List<Example> rows, WrittenTexts... kinds) {
        List<WrittenTexts> wanted = List.of(kinds);
        return rows.stream()
                .filter(row -> isWritten(row) && wanted.contains(valueOf(row.kind())))
                .map(Example::text)
                .toList();
    }
}
