package org.parasift.train.news;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.MarkupRows;
import org.parasift.classify.TextScores;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.markup.BlockTraining;
import org.parasift.train.news.internal.builtin.LanguageText;
import org.parasift.train.news.internal.builtin.OtherLanguageData;
import org.parasift.train.news.internal.builtin.SyntheticDamage;
import org.parasift.train.news.internal.builtin.SyntheticScrapes;
import org.parasift.train.news.internal.builtin.WordingTraining;
import org.parasift.train.news.internal.examples.SyntheticParagraph;
import org.parasift.train.news.internal.examples.WrittenTexts;

/**
 * Trains the model for plain text and Markdown in languages other than English. Its trees read the layout of lines
 * and one score for their wording. They also learn from the much larger English data, most of it with the letters
 * scrambled, as in a language whose wording is unknown.
 *
 * @deprecated The built-in model no longer has trees. Use {@link BuiltInTraining} to train it, or {@link NewsPreset} for trees.
 */
@Deprecated(since = "0.6.0")
public final class OtherLanguageTraining {
    /** The language of a scraped article whose record does not name one. */
    public static final String SCRAPED = LanguageText.UNNAMED;

    private static final String ENGLISH = LanguageDetector.ENGLISH;

    private static final Pattern WORD = Pattern.compile("\\b(?!https?\\b)[A-Za-z]+");

    private final Settings settings;
    private final OtherLanguageData data;
    private final List<WeightedText> training = new ArrayList<>();

    /** The English texts whose letters are not scrambled. Sites in any language have some English boilerplate. */
    private final List<LanguageText> plainEnglish = new ArrayList<>();

    private final SplittableRandom random;

    private record WeightedText(LanguageText text, double weight) {}

    /** A labelled text or whole page, with one row per line. Its language is a code or {@link #SCRAPED}. */
    public record Text(String language, boolean isPage, List<Example> rows) {
        private static Text of(LanguageText text) {
            return new Text(text.language(), text.isPage(), text.rows());
        }

        /** Returns the story with up to {@code margin} lines on each side. */
        public Text around(int margin) {
            return of(new LanguageText(language, isPage, rows).around(margin));
        }

        /** {@return whether the text was saved by a scraper or an extractor, rather than rendered from a page} */
        public boolean isScraped() {
            return new LanguageText(language, isPage, rows).isScraped();
        }
    }

    /** Reads the texts in other languages from a data folder, and combines them with {@code english}. */
    public OtherLanguageTraining(Path folder, LabelFiles labels, NewsData english, long seed) throws IOException {
        settings = Settings.defaults().with("seed", seed);
        RecentArticles recent = RecentArticles.read(folder, labels);
        data = OtherLanguageData.read(
                folder, labels.topicFolder(), recent.otherLanguages(), recent.testSites(), settings);
        random = new SplittableRandom(settings.seed());
        addOtherLanguages();
        addSyntheticScrapes();
        addEnglishArticles(english);
        addEnglishPages(english);
        addSyntheticArticles(english);
    }

    private void addOtherLanguages() {
        double weight = settings.number("other-languages.text-weight");
        double scrapedWeight = settings.number("other-languages.scraped-weight");
        for (LanguageText text : data.texts()) {
            add(text, text.isScraped() ? scrapedWeight : weight);
            if (text.isPage()) {
                add(text.around(1 + randomMargin()), weight);
                add(text.around(0), settings.number("other-languages.story-only-weight"));
            }
        }
    }

    private void addSyntheticScrapes() {
        SyntheticScrapes synthetic = new SyntheticScrapes(data, settings);
        for (LanguageText text :
                synthetic.withWrittenLines(settings.integer("other-languages.written.article-count"))) {
            training.add(new WeightedText(text, settings.number("other-languages.written.weight")));
        }
        for (LanguageText text : synthetic.withLists(settings.integer("other-languages.list.article-count"))) {
            training.add(new WeightedText(text, settings.number("other-languages.list.weight")));
        }
        for (LanguageText text : synthetic.fromSentences(settings.integer("other-languages.sentences.article-count"))) {
            training.add(new WeightedText(text, settings.number("other-languages.sentences.weight")));
        }
    }

    private void addEnglishArticles(NewsData english) {
        int interval = settings.integer("other-languages.english.selected-interval");
        double weight = settings.number("other-languages.english.article-weight");
        int number = 0;
        for (List<Example> rows : articles(english.labelled())) {
            if (!english.isChosen(rows.get(0)) || number++ % interval == 0) {
                addEnglish(new LanguageText(ENGLISH, false, rows), weight);
            }
        }
    }

    private void addEnglishPages(NewsData english) {
        double weight = settings.number("other-languages.english.page-weight");
        for (List<Example> rows : articles(english.pages())) {
            LanguageText page = new LanguageText(ENGLISH, true, rows);
            if (!WrittenTexts.isWritten(rows.get(0)) && random.nextBoolean()) {
                addEnglish(random.nextInt(3) == 0 ? page.around(randomMargin()) : page, weight);
            }
        }
    }

    private void addSyntheticArticles(NewsData english) {
        int count = settings.integer("other-languages.english.synthetic-count");
        int briefInterval = settings.integer("other-languages.english.brief-interval");
        double weight = settings.number("other-languages.english.synthetic-weight");
        for (List<Example> rows :
                articles(SyntheticDamage.stories(english.sourceTexts(), count, briefInterval, settings.seed()))) {
            addEnglish(new LanguageText(ENGLISH, false, rows), weight);
        }
    }

    private int randomMargin() {
        return random.nextInt(settings.integer("other-languages.surrounding-lines"));
    }

    private static Collection<List<Example>> articles(List<Example> rows) {
        return Example.byArticle(rows).values();
    }

    /** {@return the labelled texts in other languages} */
    public List<Text> texts() {
        return data.texts().stream().map(Text::of).toList();
    }

    /** Fits a model for {@link org.parasift.classify.Model#withOtherLanguages} to English and the selected languages. */
    public MarkupModel fit(Predicate<String> languages) {

        Predicate<LanguageText> selected = text -> languages.test(text.language());
        WordingTraining.Scores wording = fitWording(languages, selected);
        BlockTraining<LanguageText> trees = new BlockTraining<>(settings, "other-languages");
        for (WeightedText next : training) {
            if (next.text.language().equals(ENGLISH) || selected.test(next.text)) {
                addRows(next.text, next.weight, wording.without(next.text.site()), trees);
            }
        }
        return trees.fit(text -> true, data.manifest(), settings.number("other-languages.offset"), wording.all());
    }

    private WordingTraining.Scores fitWording(Predicate<String> languages, Predicate<LanguageText> selected) {
        WordingTraining wording = new WordingTraining(settings);
        // The menus of whole pages would teach that every short phrase is boilerplate, including sub-headings.
        data.texts().stream()
                .filter(text -> text.isScraped() && selected.test(text))
                .forEach(text -> wording.addArticle(text.rows()));
        plainEnglish.forEach(text -> wording.addArticle(text.rows()));
        data.written().stream()
                .filter(line -> languages.test(line.language()))
                .forEach(line -> wording.addLine(line.text(), line.paragraph().spam()));
        data.wordingSentences().forEach(sentence -> wording.addLine(sentence, false));
        return wording.fit();
    }

    private void addEnglish(LanguageText text, double weight) {
        int shift = random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(25);
        if (shift == 0 && text.isScraped()) {
            plainEnglish.add(text);
        }
        List<SyntheticParagraph> parts = text.rows().stream()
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
    private void add(LanguageText text, double weight) {
        training.add(new WeightedText(text, weight));
        int interval = settings.integer("other-languages.wrapped-interval");
        if (!text.isPage() && !text.language().equals(ENGLISH) && random.nextInt(interval) == 0) {
            Pattern line = Pattern.compile("(?s).{1," + (30 + random.nextInt(50)) + "}(?: |$)|.{1,40}");
            List<SyntheticParagraph> lines = text.rows().stream()
                    .flatMap(row -> wrapped(SyntheticParagraph.of(row), line))
                    .toList();
            training.add(new WeightedText(text.with(lines), weight * settings.number("other-languages.wrapped-scale")));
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
    private void addRows(LanguageText text, double weight, TextScores wording, BlockTraining<LanguageText> trees) {
        Article article = text.rows().get(0).article();
        MarkupRows rows = MarkupRows.ofText(article, wording);
        int[] rowOf = MarkupRows.rowsOfLines(article);
        boolean[] story = new boolean[rows.size()];
        double[] weights = new double[rows.size()];
        double fullWeightLines = settings.integer("other-languages.full-weight-lines");
        double scale = weight * Math.min(1, Math.sqrt(fullWeightLines / rows.size()));
        double base = settings.number("other-languages.line.base-weight");
        int max = settings.integer("other-languages.line.max-characters");
        for (Example line : text.rows()) {
            int row = rowOf[line.paragraph()];
            if (line.counts()) {
                story[row] |= !NewsData.isSpam(line);
                weights[row] = (story[row] ? weight : scale) * (base + Math.min(max, rows.length(row)) / max);
            }
        }
        trees.add(text, text.site(), rows, story, weights);
    }
}
