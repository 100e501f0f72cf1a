package org.parasift.train.news;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.MarkupRows;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.markup.BlockTraining;
import org.parasift.train.markup.LabelledPage;

/**
 * Trains the model for plain text and Markdown in languages other than English. Its features need no knowledge of a
 * language, so it also learns from the much larger English data, most of it with the letters scrambled so that English
 * phrases cannot be relied on.
 */
public final class OtherLanguageTraining {
    /** The language of the labelled articles that are not English; most are in languages of India. */
    public static final String SCRAPED = "scraped";

    private static final String ENGLISH = "en";

    private static final Pattern WORD = Pattern.compile("\\b(?!https?\\b)[A-Za-z]+");

    private final Settings settings;
    private final List<Text> texts;
    private final BlockTraining<Text> training;
    private final SplittableRandom random;

    /** A labelled text or whole page, with one row per line. Its language is a code or {@link #SCRAPED}. */
    public record Text(String language, boolean isPage, List<Example> rows) {
        /** Returns the story with up to {@code margin} lines on each side. */
        public Text around(int margin) {
            int[] story = IntStream.range(0, rows.size())
                    .filter(i -> rows.get(i).counts() && !NewsData.isSpam(rows.get(i)))
                    .toArray();
            if (story.length == 0) {
                return this;
            }
            int end = Math.min(rows.size(), story[story.length - 1] + 1 + margin);
            return with(SyntheticParagraph.of(rows.subList(Math.max(0, story[0] - margin), end)));
        }

        private Text with(List<SyntheticParagraph> parts) {
            Example first = rows.get(0);
            return new Text(
                    language, false, SyntheticParagraph.rows(first.article().id(), parts, first.site()));
        }
    }

    /** Reads the texts in other languages from a data folder, and extracts their features and those of {@code english}. */
    public OtherLanguageTraining(Path folder, LabelFiles labels, NewsData english, long seed) throws IOException {
        this(folder, labels, english, Settings.defaults().with("seed", seed));
    }

    OtherLanguageTraining(Path folder, LabelFiles labels, NewsData english, Settings settings) throws IOException {
        this.settings = settings;
        texts = read(folder, labels, settings);
        training = new BlockTraining<>(settings, "other-languages");
        random = new SplittableRandom(settings.seed());
        addOtherLanguages();
        addEnglishArticles(english);
        addEnglishPages(english);
        addSyntheticArticles(english);
    }

    private void addOtherLanguages() {
        double weight = settings.number("other-languages.text-weight");
        for (Text text : texts) {
            add(text, weight);
            if (text.isPage) {
                add(text.around(1 + randomMargin()), weight);
                add(text.around(0), settings.number("other-languages.story-only-weight"));
            }
        }
    }

    private void addEnglishArticles(NewsData english) {
        int interval = settings.integer("other-languages.english.selected-interval");
        double weight = settings.number("other-languages.english.article-weight");
        int number = 0;
        for (List<Example> rows : articles(english.labelled())) {
            if (!english.isChosen(rows.get(0)) || number++ % interval == 0) {
                addEnglish(new Text(ENGLISH, false, rows), weight);
            }
        }
    }

    private void addEnglishPages(NewsData english) {
        double weight = settings.number("other-languages.english.page-weight");
        for (List<Example> rows : articles(english.pages())) {
            Text page = new Text(ENGLISH, true, rows);
            if (!WrittenTexts.isWritten(rows.get(0)) && random.nextBoolean()) {
                addEnglish(random.nextInt(3) == 0 ? page.around(randomMargin()) : page, weight);
            }
        }
    }

    private void addSyntheticArticles(NewsData english) {
        int count = settings.integer("other-languages.english.synthetic-count");
        int briefInterval = settings.integer("other-languages.english.brief-interval");
        double weight = settings.number("other-languages.english.synthetic-weight");
        for (List<Example> rows : articles(SyntheticDamage.stories(english, count, briefInterval, settings.seed()))) {
            addEnglish(new Text(ENGLISH, false, rows), weight);
        }
    }

    private int randomMargin() {
        return random.nextInt(settings.integer("other-languages.surrounding-lines"));
    }

    private static List<Text> read(Path folder, LabelFiles labels, Settings settings) throws IOException {
        RecentArticles recent = RecentArticles.read(folder, labels);
        Set<String> testSites = recent.testSites();
        List<Text> texts = new ArrayList<>();
        articles(recent.otherLanguages()).forEach(rows -> texts.add(new Text(SCRAPED, false, rows)));
        for (String name : NewsDataReader.WEB_PAGES) {
            for (JsonNode page : LabelledPage.readLines(folder.resolve(name), List.of(), json -> json)) {
                String language = page.path("language").asText();
                String site = NewsData.domain(page.path("site").asText());
                if (!language.equals(ENGLISH) && !testSites.contains(site)) {
                    for (List<Example> rows : articles(WebPages.rows(page, site, settings))) {
                        texts.add(new Text(language, !rows.get(0).article().id().endsWith(WebPages.EXTRACT), rows));
                    }
                }
            }
        }
        return List.copyOf(texts);
    }

    private static Collection<List<Example>> articles(List<Example> rows) {
        return Example.byArticle(rows).values();
    }

    /** {@return the labelled texts in other languages} */
    public List<Text> texts() {
        return texts;
    }

    /** Fits a model for {@link org.parasift.classify.Model#withOtherLanguages} to English and the selected languages. */
    public MarkupModel fit(Predicate<String> languages) {
        double offset = settings.number("other-languages.offset");
        return training.fit(text -> text.language.equals(ENGLISH) || languages.test(text.language), Map.of(), offset);
    }

    private void addEnglish(Text text, double weight) {
        int shift = random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(25);
        List<SyntheticParagraph> parts = text.rows.stream()
                .map(row -> SyntheticParagraph.of(row).withText(scrambled(row.text(), shift)))
                .toList();
        add(text.with(parts), weight);
    }

    /** Rotates the alphabet, which keeps a text's shape and repetitions but hides its words. */
    private static String scrambled(String text, int shift) {
        return WORD.matcher(text).replaceAll(word -> {
            char[] letters = word.group().toCharArray();
            for (int i = 0; i < letters.length; i++) {
                char a = letters[i] < 'a' ? 'A' : 'a';
                letters[i] = (char) (a + (letters[i] - a + shift) % 26);
            }
            return new String(letters);
        });
    }

    /** Adds a text, and for some a copy in a narrow column, whose lines cannot be joined in every script. */
    private void add(Text text, double weight) {
        addAsItIs(text, weight);
        int interval = settings.integer("other-languages.wrapped-interval");
        if (!text.isPage && !text.language.equals(ENGLISH) && random.nextInt(interval) == 0) {
            Pattern line = Pattern.compile("(?s).{1," + (30 + random.nextInt(50)) + "}(?: |$)|.{1,40}");
            List<SyntheticParagraph> lines = text.rows.stream()
                    .flatMap(row -> wrapped(SyntheticParagraph.of(row), line))
                    .toList();
            addAsItIs(text.with(lines), weight * settings.number("other-languages.wrapped-scale"));
        }
    }

    private static Stream<SyntheticParagraph> wrapped(SyntheticParagraph part, Pattern line) {
        return line.matcher(part.text())
                .results()
                .map(match -> ParagraphSplitter.trim(match.group()))
                .filter(text -> !text.isEmpty())
                .map(part::withText);
    }

    /** Weights lines by their length, and the story lines of a page up, so that they are not outvoted by its menus. */
    private void addAsItIs(Text text, double weight) {
        Article article = text.rows.get(0).article();
        MarkupRows rows = MarkupRows.ofText(article);
        int[] rowOf = MarkupRows.rowsOfLines(article);
        boolean[] story = new boolean[rows.size()];
        double[] weights = new double[rows.size()];
        double fullWeightLines = settings.integer("other-languages.full-weight-lines");
        double scale = weight * Math.min(1, Math.sqrt(fullWeightLines / rows.size()));
        double base = settings.number("other-languages.line.base-weight");
        int max = settings.integer("other-languages.line.max-characters");
        for (Example line : text.rows) {
            int row = rowOf[line.paragraph()];
            if (line.counts()) {
                story[row] |= !NewsData.isSpam(line);
                weights[row] = (story[row] ? weight : scale) * (base + Math.min(max, rows.length(row)) / max);
            }
        }
        training.add(text, text.rows.get(0).site(), rows, story, weights);
    }
}
