package org.parasift.builder.unrelated;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.parasift.builder.data.WrittenLine;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.generators.LabelledText;
import org.parasift.builder.generators.Sources;
import org.parasift.builder.generators.Story;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Source;
import org.parasift.builder.unrelated.Text.Subject;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;

/** Collects the texts that train the pass. Real articles count as story wherever the network keeps them. */
public final class UnrelatedData {
    /** Real advertisements, spam comments and soft news, relative to the data folder. */
    private static final String PARAGRAPHS = "unrelated/paragraphs.jsonl.xz";

    /** Model-written texts, relative to the label folder. */
    static final List<String> WRITTEN =
            List.of("synthetic/unrelated-articles.jsonl", "synthetic/unrelated-paragraphs.jsonl");

    // The files that train only the word pairs: real pitches, and model-written ones with story that resembles them.
    private static final String PITCHES = "unrelated/pitches.jsonl.xz";
    private static final String WRITTEN_PITCHES = "synthetic/pitches.jsonl";

    private static final int MAX_LINES = 60;

    /** Longer appeals read like the news that they advertise. */
    private static final int MAX_NOTICE = 160;

    /** The topic probability from which an article without a topic label counts as geopolitics. */
    private static final double ON_TOPIC = 0.8;

    private final List<Text> texts = new ArrayList<>();
    private final List<TitledStory> titled = new ArrayList<>();
    private final WordingTexts wording = new WordingTexts();
    private final SortedMap<String, String> hashes = new TreeMap<>();
    private final Set<String> articles = new HashSet<>();
    private final ParagraphClassifier classifier;
    private final Set<String> political;
    private final Settings settings;

    /**
     * Creates an empty collection for a model with a network and a topic model.
     *
     * @param political the IDs of the articles from a collection on politics
     */
    public UnrelatedData(Model model, Set<String> political, Settings settings) {
        this.political = political;
        this.classifier = ParagraphClassifier.of(model).anyTopic();
        this.settings = settings;
    }

    List<Text> texts() {
        return texts;
    }

    /** Returns the real English articles that have a headline, with their boilerplate. */
    List<TitledStory> titled() {
        return titled;
    }

    /** Returns the English texts that train the word pairs. */
    List<Text> wordingTexts() {
        return wording.with(texts, settings);
    }

    /** Returns the SHA-256 hash of each file that {@link #readFiles} has read. */
    SortedMap<String, String> hashes() {
        return hashes;
    }

    /** Reads the files that only this pass needs, and throws an exception if one is malformed. */
    public void readFiles(Path dataFolder, Path labelFolder) throws IOException {
        TextFiles.real(dataFolder.resolve(PARAGRAPHS), List.of("text", "kind", "language", "doc"), hashes)
                .forEach(this::add);
        for (String name : WRITTEN) {
            TextFiles.written(labelFolder.resolve(name), hashes).forEach(this::add);
        }
        TextFiles.real(dataFolder.resolve(PITCHES), List.of("text", "kind"), hashes)
                .forEach(wording::add);
        TextFiles.written(labelFolder.resolve(WRITTEN_PITCHES), hashes).forEach(wording::add);
    }

    /** Adds the articles that train the topic model. */
    public void addLabelled(List<TopicArticle> labelled) {
        for (TopicArticle article : labelled) {
            String language = article.language().isEmpty() ? LanguageDetector.ENGLISH : article.language();
            Story story = new Story(
                    article.id(),
                    article.site(),
                    language,
                    article.title(),
                    article.text().lines().toList());
            addStory(story, any -> article.label() == TopicLabel.GEOPOLITICS);
        }
    }

    /** Adds a sample of the network's unlabelled articles, and its notices in the languages of the pass. */
    public void addSources(Sources sources) {
        Map<String, Integer> bySite = new HashMap<>();
        for (Story story : sources.stories()) {
            if (!articles.contains(story.id())
                    && bySite.merge(story.site(), 1, Integer::sum) <= settings.integer("unrelated.site-articles")) {
                addStory(story, this::isOnTopic);
            }
        }
        addNotices(sources);
        wording.addSources(sources, this::isOnTopic);
    }

    private boolean isOnTopic(Article article) {
        return classifier.topic(article).orElseThrow().probability().orElse(0) >= ON_TOPIC;
    }

    private void addStory(Story story, Predicate<Article> isGeopolitics) {
        String start = story.lines().stream().limit(MAX_LINES).collect(Collectors.joining("\n"));
        Article article = ParagraphSplitter.split(story.id(), story.title() + "\n" + start);
        List<Line> kept = classifier.classify(article).stream()
                .filter(verdict -> verdict.probability(NewsExamples.SPAM) <= 0.5)
                .map(verdict -> new Line(Kind.STORY, article.text(verdict.paragraph())))
                .toList();
        articles.add(story.id());
        Subject otherwise = political.contains(story.id()) ? Subject.POLITICS : Subject.ANY;
        Subject subject = isGeopolitics.test(article) ? Subject.GEOPOLITICS : otherwise;
        add(new Text(story.language(), subject, Source.UNLABELLED, story.id(), kept));
        if (story.language().equals(LanguageDetector.ENGLISH) && !story.title().isBlank()) {
            titled.add(new TitledStory(
                    subject, article, kept.stream().map(Line::text).toList()));
        }
    }

    private void addNotices(Sources sources) {
        Map<String, Text> notices = new LinkedHashMap<>();
        for (LabelledText text : sources.labelled()) {
            text.lines().forEach(line -> collectNotice(line, text.language(), text.site(), notices));
        }
        for (WrittenLine line : sources.written()) {
            collectNotice(line.paragraph(), line.language(), line.text(), notices);
        }
        notices.values().forEach(this::add);
    }

    private void collectNotice(SyntheticParagraph line, String language, String group, Map<String, Text> into) {
        if (isPrompt(line)
                && (language.equals(LanguageDetector.ENGLISH)
                        || settings.list("unrelated.languages").contains(language))) {
            List<Line> lines = List.of(new Line(Kind.NOTICE, line.text()));
            into.putIfAbsent(line.text(), new Text(language, Subject.ANY, Source.LABELLED, group, lines));
        }
    }

    /** Other boilerplate, such as a menu item or a teaser, can have the wording of a headline. */
    private static boolean isPrompt(SyntheticParagraph line) {
        return line.spam()
                && line.sure()
                && line.kind().equals(Kinds.PROMO)
                && line.text().length() <= MAX_NOTICE;
    }

    private void add(Text text) {
        if (!text.lines().isEmpty()
                && !ParagraphSplitter.trim(text.lines().getFirst().text()).isEmpty()) {
            texts.add(text);
        }
    }
}
