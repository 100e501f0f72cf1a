package org.parasift.builder.language;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.Samples;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.text.Hashes;

/** The training samples of the language identifier, each about a sentence long. */
public final class LanguageIdData {
    /** The language of a sample that every classifier learns to reject. */
    static final String NO_LANGUAGE = "";

    private static final String SENTENCES = "languages/sib200-train.jsonl.xz";
    private static final String SCRAPED = "languages/text-multi.jsonl.xz";
    private static final String POOL = "topics/multi-pool.jsonl.xz";
    private static final String ENGLISH_ARTICLES = "articles-raw.jsonl.gz";
    private static final String ENGLISH_PAGES = "pages-train.csv";
    private static final String WRITTEN = "synthetic/languages.txt";

    /** Marks English boilerplate in an article in another language. */
    private static final Pattern ENGLISH_WORD =
            Pattern.compile("(?i)(?U:\\b)(the|and|with|your|you|from|this|news)(?U:\\b)");

    /** Two or more capitalized words in the middle of a sentence. */
    private static final Pattern NAME = Pattern.compile("(?<=\\p{Ll} )\\p{Lu}\\p{Ll}+( \\p{Lu}\\p{Ll}+)+");

    private static final int NAMES_PER_LIST = 6;
    private static final int MIN_LENGTH = 12;

    private final Settings settings;
    private final Random random;
    private final SortedMap<String, List<String>> samples = new TreeMap<>();
    private final SortedMap<String, String> hashes = new TreeMap<>();

    private LanguageIdData(Settings settings) {
        this.settings = settings;
        this.random = new Random(settings.seed());
    }

    /** Reads the samples from the data and label folders; throws {@link InputException} if a file is malformed. */
    public static LanguageIdData read(Path dataFolder, Path labelFolder, Settings settings) throws IOException {
        LanguageIdData data = new LanguageIdData(settings);
        data.addSentences(dataFolder.resolve(SENTENCES));
        data.addWrittenSentences(labelFolder.resolve(WRITTEN));
        data.addOtherNews(dataFolder);
        data.addEnglishNews(dataFolder.resolve(ENGLISH_ARTICLES));
        data.addEnglishPages(dataFolder.resolve(ENGLISH_PAGES));
        return data;
    }

    /** Returns the samples of each language and of {@link #NO_LANGUAGE}. */
    SortedMap<String, List<String>> samples() {
        return samples;
    }

    /** Returns manifest entries with the hash of each file. */
    public SortedMap<String, String> manifest() {
        SortedMap<String, String> manifest = new TreeMap<>();
        hashes.forEach((file, hash) -> manifest.put("language-id.sha256." + file, hash));
        return manifest;
    }

    private void addSentences(Path file) throws IOException {
        LanguageCodes codes = new LanguageCodes();
        JsonLines.read(file, List.of("language", "text"), hashes, (json, line) -> {
            String text = json.path("text").asText();
            codes.of(json.path("language").asText()).ifPresent(code -> {
                add(code, text);
                codes.respell(code, text).ifPresent(respelled -> add(code, respelled));
            });
        });
    }

    /** Adds relatives of German and Dutch that SIB-200 lacks, and news in Indonesian and Malay. */
    private void addWrittenSentences(Path file) throws IOException {
        hashes.put(file.getFileName().toString(), Hashes.sha256(Files.readAllBytes(file)));
        List<String> lines = Files.readAllLines(file);
        for (int i = 0; i < lines.size(); i++) {
            String[] fields = lines.get(i).split(" ", 2);
            if (fields.length < 2 || !fields[0].matches("[a-z]{2,3}")) {
                throw new InputException(
                        file.toString(), i + 1, "'" + lines.get(i) + "'", "a language code, a space and a sentence");
            }
            add(fields[0], fields[1]);
        }
    }

    /** Few languages have news, so it is limited. Otherwise their classifiers would claim the news of their relatives. */
    private void addOtherNews(Path folder) throws IOException {
        Map<String, List<String>> news = new TreeMap<>();
        Consumer<JsonNode> collect = json -> samplesOf(json.path("text").asText()).stream()
                .filter(sample -> !ENGLISH_WORD.matcher(sample).find())
                .forEach(news.computeIfAbsent(json.path("language").asText(), code -> new ArrayList<>())::add);
        JsonLines.read(
                folder.resolve(SCRAPED), List.of("language", "text"), hashes, (json, line) -> collect.accept(json));
        List<String> pooled = settings.list("language-id.pool-languages");
        JsonLines.read(folder.resolve(POOL), List.of("text"), hashes, (json, line) -> {
            if (pooled.contains(json.path("language").asText())) {
                collect.accept(json);
            }
        });
        news.forEach((code, all) -> addSome(code, all, "language-id.other-news-count"));
    }

    private void addEnglishNews(Path file) throws IOException {
        List<String> prose = new ArrayList<>();
        List<String> headlines = new ArrayList<>();
        JsonLines.read(file, List.of("text"), hashes, (json, line) -> {
            prose.addAll(samplesOf(json.path("text").asText()));
            headlines.add(json.path("title").asText(""));
        });
        addSome(LanguageDetector.ENGLISH, prose, "language-id.english-news-count");
        addSome(LanguageDetector.ENGLISH, headlines, "language-id.english-headline-count");
        addNameLists(prose);
    }

    /** News in any language has names, so they must not count as English. */
    private void addNameLists(List<String> prose) {
        List<String> names = prose.stream()
                .flatMap(sample -> NAME.matcher(sample).results())
                .map(name -> name.group())
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(names, random);
        List<String> lists = new ArrayList<>();
        for (int i = 0; i + NAMES_PER_LIST <= names.size(); i += NAMES_PER_LIST) {
            lists.add(String.join(", ", names.subList(i, i + NAMES_PER_LIST)));
        }
        addSome(NO_LANGUAGE, lists, "language-id.name-list-count");
    }

    /** Adds menus and notices. The file has a few pages in other languages, which have few English words. */
    private void addEnglishPages(Path file) throws IOException {
        hashes.put(file.getFileName().toString(), Hashes.sha256(Files.readAllBytes(file)));
        Map<String, List<Example>> pages = CorpusReader.readCsv(file, CsvColumns.USUAL).examples().stream()
                .collect(Collectors.groupingBy(row -> row.article().id(), TreeMap::new, Collectors.toList()));
        List<String> boilerplate = new ArrayList<>();
        for (List<Example> page : pages.values()) {
            String text = page.getFirst().article().text();
            if (ENGLISH_WORD.matcher(text).results().count() * 100 > text.length()) {
                boilerplate.addAll(samplesOf(page.stream()
                        .filter(row -> row.label().equals("spam"))
                        .map(Example::text)
                        .collect(Collectors.joining("\n"))));
            }
        }
        addSome(LanguageDetector.ENGLISH, boilerplate, "language-id.english-boilerplate-count");
    }

    /** Returns the samples that the identifier would read. */
    private static List<String> samplesOf(String text) {
        Samples selected = new Samples();
        selected.select(text.toCharArray(), 0, text.length());
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < selected.count(); i++) {
            texts.add(text.substring(selected.start(i), selected.end(i)));
        }
        return texts;
    }

    private void addSome(String code, List<String> candidates, String countKey) {
        Collections.shuffle(candidates, random);
        candidates.stream().distinct().limit(settings.integer(countKey)).forEach(text -> add(code, text));
    }

    private void add(String code, String text) {
        String line = text.replaceAll("[\\s\\v\\h]+", " ").strip();
        if (line.length() >= MIN_LENGTH) {
            samples.computeIfAbsent(code, key -> new ArrayList<>()).add(line);
        }
    }
}
