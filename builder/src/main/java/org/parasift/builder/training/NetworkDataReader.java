package org.parasift.builder.training;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.parasift.builder.data.LabelFiles;
import org.parasift.builder.data.LanguageText;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.data.OtherLanguageData;
import org.parasift.builder.data.RawArticle;
import org.parasift.builder.data.RecentArticles;
import org.parasift.builder.data.SelectedArticles;
import org.parasift.builder.data.SplicingPool;
import org.parasift.builder.examples.LabelTable;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.examples.WrittenTexts;
import org.parasift.builder.generators.LabelledText;
import org.parasift.builder.generators.Sources;
import org.parasift.builder.generators.Story;
import org.parasift.builder.network.NetworkData;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.settings.Settings;

/** Collects the texts that train a network. None is from a site of the test sets. */
final class NetworkDataReader {
    /** The files whose articles in other languages supply the headlines and leads of other stories. */
    private static final List<String> STORY_FILES = List.of(
            RecentArticles.FILE,
            "languages/text-multi.jsonl.xz",
            "languages/more-pool.jsonl.xz",
            "topics/multi-pool.jsonl.xz",
            "html/html-dev.jsonl.xz",
            "html/html-more.jsonl.xz");

    /** The file with government transcripts, and their origin in it. */
    private static final String TRANSCRIPT_FILE = "topics/news-pool.jsonl.xz";

    private static final String TRANSCRIPT_ORIGIN = "brian14708/wh-briefings";
    private static final int MIN_TRANSCRIPT_LINES = 20;

    /** The label file that names notices in the unlabelled articles. */
    private static final String HARVESTED = "harvested/notices.csv";

    private final Path folder;
    private final NewsData english;
    private final LanguageIdModel identifier;
    private final Settings settings;
    private final Set<String> testSites = new HashSet<>();
    private final SortedMap<String, String> hashes = new TreeMap<>();
    private final List<LabelledText> drawn = new ArrayList<>();
    private final List<LabelledText> selected = new ArrayList<>();
    private final List<LabelledText> webPages = new ArrayList<>();

    NetworkDataReader(Path folder, NewsData english, LanguageIdModel identifier, Settings settings) {
        this.folder = folder;
        this.english = english;
        this.identifier = identifier;
        this.settings = settings;
    }

    NetworkData read(LabelFiles labels) throws IOException {
        RecentArticles recent = RecentArticles.read(folder, labels);
        OtherLanguageData other = OtherLanguageData.read(
                folder, labels.topicFolder(), recent.otherLanguages(), recent.testSites(), settings);
        testSites.addAll(other.testSites());
        addEnglish();
        addOtherLanguages(labels, other);
        other.manifest().forEach((key, hash) -> hashes.put(key.substring(OtherLanguageData.HASH.length()), hash));
        return new NetworkData(
                drawn,
                selected,
                webPages,
                SegmentDataReader.scrapedForNetwork(folder, testSites, hashes),
                sources(labels, other),
                hashes);
    }

    /** Returns whether results are reported on a site. Call {@link #read} first. */
    boolean isTestSite(String site) {
        return testSites.contains(NewsExamples.domain(site));
    }

    private void addEnglish() {
        for (List<Example> rows : Example.byArticle(english.labelled()).values()) {
            (english.isChosen(rows.getFirst()) ? selected : drawn)
                    .add(LabelledText.of(rows, LanguageDetector.ENGLISH, row -> 1));
        }
        for (List<Example> rows : Example.byArticle(english.pages()).values()) {
            if (!WrittenTexts.isWritten(rows.getFirst())) {
                (NewsExamples.isWebPage(rows.getFirst()) ? webPages : selected)
                        .add(LabelledText.of(rows, LanguageDetector.ENGLISH, row -> 1));
            }
        }
    }

    private void addOtherLanguages(LabelFiles labels, OtherLanguageData other) throws IOException {
        List<LanguageText> texts = new ArrayList<>(other.texts());
        Set<String> hard = new HashSet<>();
        if (labels.topicFolder().isPresent()) {
            Path root = labels.topicFolder().get();
            texts.addAll(SelectedArticles.read(folder, root, SelectedArticles.DRAWN, hashes));
            SelectedArticles.read(folder, root, SelectedArticles.OTHER_LANGUAGES, new HashMap<>())
                    .forEach(text -> hard.add(article(text).id()));
        }
        for (LanguageText text : texts) {
            if (!testSites.contains(text.site())) {
                List<LabelledText> articles = hard.contains(article(text).id()) ? selected : drawn;
                (text.isScraped() ? articles : webPages)
                        .add(LabelledText.of(
                                text.rows(), identifier.identify(article(text).text()), row -> 1));
            }
        }
    }

    private static Article article(LanguageText text) {
        return text.rows().getFirst().article();
    }

    private Sources sources(LabelFiles labels, OtherLanguageData other) throws IOException {
        List<Story> stories = stories();
        Optional<Path> harvested =
                labels.topicFolder().map(root -> root.resolve(HARVESTED)).filter(Files::exists);
        return new Sources(
                Stream.concat(drawn.stream(), selected.stream()).toList(),
                webPages,
                stories,
                transcripts(),
                other.otherSentences(),
                other.written(),
                harvested.isPresent() ? harvested(harvested.get(), stories) : List.of(),
                english.sourceTexts(),
                LayoutSources.of(SplicingPool.of(english, settings), english));
    }

    /** Returns each notice as a text of one line. */
    private List<LabelledText> harvested(Path file, List<Story> stories) throws IOException {
        Map<String, Story> byId = new HashMap<>();
        stories.forEach(story -> byId.putIfAbsent(story.id(), story));
        LabelTable table = LabelTable.read(file);
        hashes.put(HARVESTED, table.hash());
        List<LabelledText> notices = new ArrayList<>();
        for (LabelTable.Row row : table.rows()) {
            Story story = byId.get(row.article());
            if (story == null || row.paragraph() >= story.lines().size()) {
                String problem = "paragraph " + row.paragraph() + " of article " + row.article();
                throw new InputException(file.toString(), row.line(), problem, "one that is in the data folder");
            }
            SyntheticParagraph notice = SyntheticParagraph.spam(story.lines().get(row.paragraph()), row.kind());
            notices.add(new LabelledText(story.site(), story.language(), List.of(notice)));
        }
        return notices;
    }

    private List<Story> stories() throws IOException {
        List<Story> stories = new ArrayList<>();
        for (RawArticle raw : english.raw()) {
            stories.add(new Story(
                    raw.article().id(), raw.site(), LanguageDetector.ENGLISH, raw.title(), lines(raw.article())));
        }
        for (String file : STORY_FILES) {
            JsonLines.read(folder.resolve(file), List.of(), hashes, (record, line) -> {
                if (mayTrain(record)) {
                    stories.add(story(record));
                }
            });
        }
        return stories;
    }

    private List<Story> transcripts() throws IOException {
        List<Story> transcripts = new ArrayList<>();
        JsonLines.read(folder.resolve(TRANSCRIPT_FILE), List.of(), hashes, (record, line) -> {
            if (record.path("origin").asText().contains(TRANSCRIPT_ORIGIN) && mayTrain(record)) {
                transcripts.add(story(record));
            }
        });
        transcripts.removeIf(transcript -> transcript.lines().size() < MIN_TRANSCRIPT_LINES);
        return transcripts;
    }

    private boolean mayTrain(JsonNode record) {
        return record.path("may_train").asBoolean(true) && !testSites.contains(site(record));
    }

    private Story story(JsonNode record) {
        String text = record.path(record.has("text") ? "text" : "body").asText();
        String title = record.path("title").asText("").replaceAll("(?U)\\s+", " ");
        return new Story(
                record.path("id").asText(),
                site(record),
                identifier.identify(text),
                ParagraphSplitter.trim(title),
                lines(ParagraphSplitter.split("", text)));
    }

    private static String site(JsonNode record) {
        return NewsExamples.domain(record.path("site").asText());
    }

    private static List<String> lines(Article article) {
        return article.paragraphs().stream().map(article::text).toList();
    }
}
