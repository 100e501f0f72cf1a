package org.parasift.builder.unrelated;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.text.Hashes;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;

/** The English paragraphs that train the score for off-topic paragraphs. A real one takes the label of its article. */
public final class OffTopicData {
    /** The length up to which a text counts as a single paragraph. */
    private static final int MAX_LENGTH = 600;

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\p{Ll}{3}[.?!])\\s+(?=\\p{Lu})");

    private final List<Paragraph> paragraphs = new ArrayList<>();
    private final List<String> unsampled = new ArrayList<>();
    private final SortedMap<String, String> hashes = new TreeMap<>();
    private final Settings settings;
    private final SplittableRandom random;

    /** What a paragraph is. The settings have a weight for each kind, under its key. */
    enum Kind {
        GEOPOLITICS("geopolitics", false),
        /** A short line or sentence of an article on geopolitics, which often names no topic. */
        SHORT_STORY("short-story", false),
        WRITTEN_STORY("written-story", false),
        /** A model-written sentence of a story that resembles everyday talk. */
        NEUTRAL("neutral", false),
        OTHER_NEWS("other-news", true),
        EVERYDAY("everyday", true),
        GIBBERISH("gibberish", true);

        final String key;
        final boolean isOffTopic;

        Kind(String key, boolean isOffTopic) {
            this.key = key;
            this.isOffTopic = isOffTopic;
        }
    }

    /** A paragraph, with the weight that its article has for the topic model, or 1. */
    record Paragraph(Kind kind, String text, double weight) {}

    private OffTopicData(Settings settings) {
        this.settings = settings;
        this.random = new SplittableRandom(settings.seed());
    }

    /**
     * Samples the articles that train the topic model, and adds the model-written texts of a label folder.
     *
     * @throws InputException if a file is malformed, or has no everyday talk
     */
    public static OffTopicData read(List<TopicArticle> articles, Path labelFolder, Settings settings)
            throws IOException {
        OffTopicData data = new OffTopicData(settings);
        for (TopicArticle article : articles) {
            if (article.language().isEmpty() && article.label() != TopicLabel.BORDERLINE) {
                data.addArticle(article);
            }
        }
        data.addWrittenStory(labelFolder);
        data.addLines(Kind.NEUTRAL, labelFolder.resolve("synthetic/neutral.txt"));
        data.addLines(Kind.NEUTRAL, labelFolder.resolve("synthetic/voices.txt"));
        data.addEveryday(labelFolder.resolve("synthetic/everyday.txt"));
        return data;
    }

    /** Returns the title and the lines of an article that would each count as a single paragraph. */
    public static List<String> singleParagraphs(TopicArticle article) {
        return Stream.concat(article.title().lines(), article.text().lines())
                .map(ParagraphSplitter::trim)
                .filter(line -> !line.isEmpty() && line.length() <= MAX_LENGTH)
                .toList();
    }

    private void addArticle(TopicArticle article) {
        boolean isGeopolitics = article.label() == TopicLabel.GEOPOLITICS;
        double sampled = settings.integer(isGeopolitics ? "off-topic.geopolitics-lines" : "off-topic.other-lines");
        List<String> lines = singleParagraphs(article);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (i == 0 || random.nextDouble() < sampled / lines.size()) {
                Kind kind = isGeopolitics ? Kind.GEOPOLITICS : Kind.OTHER_NEWS;
                paragraphs.add(new Paragraph(kind, line, article.weight()));
            } else {
                unsampled.add(line);
            }
            if (isGeopolitics) {
                addShortSentences(line, article.weight());
            }
        }
    }

    private void addShortSentences(String line, double weight) {
        int limit = settings.integer("off-topic.short-story-characters");
        SENTENCE_END
                .splitAsStream(line)
                .filter(sentence -> sentence.length() <= limit)
                .forEach(sentence -> paragraphs.add(new Paragraph(Kind.SHORT_STORY, sentence, weight)));
    }

    private void addWrittenStory(Path labelFolder) throws IOException {
        for (String name : UnrelatedData.WRITTEN) {
            TextFiles.written(labelFolder.resolve(name), hashes).stream()
                    .filter(text -> text.isEnglish() && text.subject() == Text.Subject.GEOPOLITICS)
                    .flatMap(text -> text.lines().stream())
                    .filter(line -> line.kind() == Text.Kind.STORY)
                    .forEach(line -> paragraphs.add(new Paragraph(Kind.WRITTEN_STORY, line.text(), 1)));
        }
    }

    private void addEveryday(Path file) throws IOException {
        Gibberish gibberish = new Gibberish(addLines(Kind.EVERYDAY, file), settings.seed());
        if (!gibberish.hasWords()) {
            throw new InputException(file.toString(), 0, "no English words", "one everyday sentence per line");
        }
        for (int i = 0; i < settings.integer("off-topic.gibberish-count"); i++) {
            paragraphs.add(new Paragraph(Kind.GIBBERISH, gibberish.next(), 1));
        }
    }

    private List<String> addLines(Kind kind, Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        hashes.put(String.valueOf(file.getFileName()), Hashes.sha256(bytes));
        List<String> lines = new String(bytes, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        lines.forEach(line -> paragraphs.add(new Paragraph(kind, line, 1)));
        return lines;
    }

    List<Paragraph> paragraphs() {
        return paragraphs;
    }

    /** Returns the other lines of the articles, which only show what subwords English has. */
    List<String> unsampled() {
        return unsampled;
    }

    /** Returns the SHA-256 hash of each file of model-written texts. */
    SortedMap<String, String> hashes() {
        return hashes;
    }
}
