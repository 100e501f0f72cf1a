package org.parasift.bench.internal.templates;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.parasift.bench.internal.templates.SiteCorpora.Site;
import org.parasift.bench.internal.templates.WrittenLines.Kind;
import org.parasift.classify.Template.Match;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.template.TemplateKeys;
import org.parasift.text.Article;

/**
 * Derives training corpora from a labelled site. They vary its size and language, and add kinds of recurring lines that are
 * rare in random samples of a site but common in a collection on one subject. Owned by one thread.
 */
final class TrainingSamples {
    /** The {@link Sample#kind} of a site's own articles. */
    static final String REAL = "real";

    /** Starts the kinds of the corpora with {@link WrittenLines}. */
    static final String WRITTEN = "written ";

    /** The kind of a corpus in which sentences of an unrelated site stand in for teasers. */
    static final String TEASER = "teaser";

    private static final String TRANSLITERATED = ", transliterated";
    private static final List<Integer> SIZES = List.of(8, 20, 50);

    /** The number of corpora on one subject that are drawn from a large site, for each size. */
    private static final int SUBJECTS = 4;

    /** The kinds of written line that share a corpus. */
    private static final List<List<Kind>> WRITTEN_KINDS = List.of(
            List.of(Kind.HEADING, Kind.HEADING, Kind.ANSWER, Kind.PROMPT, Kind.PROMPT, Kind.LABEL, Kind.DATELINE),
            List.of(Kind.BACKGROUND),
            List.of(Kind.NOTICE));

    private static final List<String> ROW_FORMATS = List.of(
            "%s\t%d\t%d",
            "%s %d.%d", "%s: %d,%d%%", "%s – %d (+%d);", "- %s: %d", "%s %d-%d", "%s | %d | %d", "%s, up %d.%d%%");

    /** A line of this length with a lower score is taken for a sentence of the story. */
    private static final int MIN_SENTENCE_CHARS = 70;

    private static final double MAX_STORY_SCORE = 0.3;
    private static final String SENTENCE_ENDS = ".。।\"”";
    private static final int MAX_HEADING_WORDS = 6;
    private static final String LATIN = "abcdefghijklmnopqrstuvwxyz";
    private static final String CYRILLIC = "абцдефгхийклмнопщрстувшжыз";

    private final Function<Article, List<Verdict>> classifier;
    private final WrittenLines written;
    private final Random random;
    private final Site site;
    private final Site unrelated;
    private final Subjects subjects;

    /** The lines that are in several articles of the site. Some are boilerplate that the classifier misses. */
    private final Set<String> repeated = new HashSet<>();

    private final TemplateKeys keys = new TemplateKeys();

    /**
     * A corpus from one site.
     *
     * @param kind how it was derived
     * @param spam the label of each labelled key
     */
    record Sample(String kind, List<SiteArticle> articles, Map<Long, Boolean> spam) {}

    private record Labelled(String line, Match match, boolean spam) {}

    /** Prepares the corpora of a site. Sentences of the unrelated site stand in for teasers. */
    TrainingSamples(
            Site site, Site unrelated, Function<Article, List<Verdict>> classifier, WrittenLines written, long seed) {
        this.site = site;
        this.unrelated = unrelated;
        this.subjects = new Subjects(site.articles());
        this.written = written;
        this.classifier = classifier;
        this.random = new Random(seed);
        Set<String> seen = new HashSet<>();
        site.articles().stream()
                .flatMap(article -> article.lines().stream().distinct())
                .filter(line -> !seen.add(line))
                .forEach(repeated::add);
    }

    /** Returns the corpora. */
    List<Sample> all() {
        List<SiteArticle> all = site.articles();
        List<Labelled> labels = site.labels().stream()
                .map(label -> new Labelled(label.line(), label.match(), label.spam()))
                .toList();
        List<Sample> samples = new ArrayList<>();
        samples.add(sample(REAL, all, labels));
        for (int size : SIZES) {
            if (2 * size <= all.size()) {
                addBothLanguages(REAL, all.subList(0, size), labels, samples);
            }
        }
        for (int size : SIZES) {
            int used = Math.min(size, all.size() - 1);
            List<SiteArticle> others = all.subList(used, all.size());
            if (used >= 5 && 2 * used > size) {
                addBackground(all.subList(0, used), others, samples);
                addVersions(all.subList(0, used), others, samples);
                addFixedSentences(all.subList(0, used), unrelated.articles(), samples);
                WRITTEN_KINDS.forEach(kinds -> addWrittenLines(all.subList(0, used), others, kinds, samples));
                addTable(all.subList(0, used), random.nextBoolean(), samples);
                addDateline(all.subList(0, used), samples);
            }
            for (int i = 0; i < SUBJECTS && 3 * size < all.size(); i++) {
                addOneSubject(all, size, samples);
                List<SiteArticle> corpus = subjects.nearest(pick(all), size);
                addWrittenLines(corpus, List.of(), List.of(Kind.BACKGROUND), samples);
                addWrittenLines(corpus, List.of(), List.of(Kind.NOTICE), samples);
                addSubjectHeading(corpus, samples);
            }
        }
        return samples;
    }

    /** Reuses sentences of one article in the most similar articles, as agencies do during a long conflict. */
    private void addBackground(List<SiteArticle> corpus, List<SiteArticle> donors, List<Sample> samples) {
        List<SiteArticle> articles = corpus;
        List<Labelled> labels = new ArrayList<>();
        List<String> sentences = storySentences(pick(donors));
        for (int i = 0; i < Math.min(2, sentences.size()); i++) {
            String sentence = sentences.remove(random.nextInt(sentences.size()));
            int most = Math.max(3, articles.size() * 6 / 10);
            int count = 3 + (int) Math.round((most - 3) * random.nextDouble() * random.nextDouble());
            articles = withBackground(subjects.mostSimilarFirst(articles, Subjects.words(sentence)), sentence, count);
            labels.add(new Labelled(sentence, Match.WORDS, false));
        }
        addBothLanguages("background", articles, labels, samples);
    }

    /** Selects the articles that share the most names with a sentence, and reuses it in most of them. */
    private void addOneSubject(List<SiteArticle> all, int size, List<Sample> samples) {
        SiteArticle donor = pick(all);
        List<SiteArticle> others =
                all.stream().filter(one -> !one.equals(donor)).toList();
        List<String> sentences = storySentences(donor);
        Collections.shuffle(sentences, random);
        for (String sentence : sentences) {
            Set<String> names = Subjects.words(sentence);
            names.removeIf(word -> !Character.isUpperCase(word.charAt(0)));
            List<SiteArticle> corpus = subjects.mostSimilarFirst(others, names).subList(0, size);
            if (names.size() > 1 && 2 * subjects.shared(corpus.get(size - 1), names) >= names.size()) {
                int count = Math.min(size, (int) (size * (0.5 + 0.7 * random.nextDouble())));
                List<Labelled> labels = List.of(new Labelled(sentence, Match.WORDS, false));
                addBothLanguages("one subject", withBackground(corpus, sentence, count), labels, samples);
                return;
            }
        }
    }

    /** Inserts a sentence into the later part or at the end of the first stories. */
    private List<SiteArticle> withBackground(List<SiteArticle> corpus, String sentence, int count) {
        List<SiteArticle> articles = new ArrayList<>(corpus);
        boolean atEnd = random.nextInt(3) == 0;
        for (int a = 0; a < count; a++) {
            int end = endOfStory(articles.get(a));
            int at = atEnd ? end : Math.min(end, 1 + end / 3 + random.nextInt(1 + end - end / 3));
            articles.set(a, inserted(articles.get(a), at, List.of(sentence)));
        }
        return articles;
    }

    /** Inserts a sub-heading made of the words that are typical of a corpus, as in a series of daily reports. */
    private void addSubjectHeading(List<SiteArticle> corpus, List<Sample> samples) {
        List<String> words = new ArrayList<>(subjects.typicalWords(corpus, MAX_HEADING_WORDS));
        if (words.size() < MAX_HEADING_WORDS) {
            return;
        }
        Collections.shuffle(words, random);
        String phrase = String.join(" ", words.subList(0, 2 + random.nextInt(MAX_HEADING_WORDS - 1)));
        String heading = phrase.substring(0, 1).toUpperCase(Locale.ROOT) + phrase.substring(1);
        int count = (int) (corpus.size() * (0.2 + 0.8 * random.nextDouble()));
        double place = 0.2 + 0.6 * random.nextDouble();
        List<SiteArticle> articles = subjects.mostSimilarFirst(corpus, Subjects.words(heading));
        for (int a = 0; a < count; a++) {
            int at = (int) (endOfStory(articles.get(a)) * (place + 0.4 * (random.nextDouble() - 0.5)));
            articles.set(a, inserted(articles.get(a), at, List.of(heading)));
        }
        addBothLanguages("sub-heading", articles, List.of(new Labelled(heading, Match.WORDS, false)), samples);
    }

    /** Replaces the stories of some or all articles with versions of one story, which share part of their text. */
    private void addVersions(List<SiteArticle> corpus, List<SiteArticle> donors, List<Sample> samples) {
        List<String> sentences = Stream.generate(() -> storySentences(pick(donors)))
                .limit(4)
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
        int versions = Math.min(Math.min(corpus.size(), sentences.size() / 2), 3 + random.nextInt(8));
        if (versions < 3) {
            return;
        }
        Collections.shuffle(sentences, random);
        List<String> shared = sentences.subList(0, 1 + random.nextInt(Math.min(6, sentences.size() - versions)));
        int own = Math.min(2 * shared.size(), (sentences.size() - shared.size()) / versions);
        boolean newestFirst = random.nextBoolean();
        List<SiteArticle> articles = new ArrayList<>(random.nextInt(4) == 0 ? corpus.subList(0, versions) : corpus);
        for (int a = 0; a < versions; a++) {
            List<String> story =
                    new ArrayList<>(sentences.subList(shared.size() + a * own, shared.size() + (a + 1) * own));
            story.addAll(newestFirst ? own : random.nextInt(own + 1), shared);
            articles.set(a, withStory(articles.get(a), story));
        }
        List<Labelled> labels = shared.stream()
                .map(line -> new Labelled(line, Match.WORDS, false))
                .toList();
        addBothLanguages("versions", articles, labels, samples);
    }

    /** Puts unrelated sentences in the same place of nearly every article. Half of the time, the stories are shortened. */
    private void addFixedSentences(List<SiteArticle> corpus, List<SiteArticle> donors, List<Sample> samples) {
        List<String> sentences = storySentences(pick(donors));
        Collections.shuffle(sentences, random);
        List<String> fixed = sentences.stream().limit(1 + random.nextInt(2)).toList();
        int place = random.nextInt(4);
        double fraction = 0.75 + 0.5 * random.nextDouble();
        int maxSentences = random.nextBoolean() ? 2 + random.nextInt(4) : Integer.MAX_VALUE;
        List<SiteArticle> articles = new ArrayList<>();
        for (SiteArticle whole : corpus) {
            List<String> story = storySentences(whole);
            SiteArticle article =
                    story.size() > maxSentences ? withStory(whole, story.subList(0, maxSentences)) : whole;
            int end = endOfStory(article);
            int at = place < 2 ? end : Math.min(end, place == 2 ? 0 : 3);
            articles.add(articles.size() < fraction * corpus.size() ? inserted(article, at, fixed) : article);
        }
        List<Labelled> labels = fixed.stream()
                .map(line -> new Labelled(line, Match.WORDS, true))
                .toList();
        addBothLanguages(TEASER, articles, labels, samples);
    }

    /** Inserts model-written lines of each kind, in English into the corpus and in other languages into its Cyrillic copy. */
    private void addWrittenLines(
            List<SiteArticle> corpus, List<SiteArticle> donors, List<Kind> kinds, List<Sample> samples) {
        List<String> headlines = Stream.concat(corpus.stream(), donors.stream())
                .map(SiteArticle::title)
                .filter(title -> !title.isBlank() && title.lines().count() == 1)
                .toList();
        for (boolean english : List.of(true, false)) {
            List<SiteArticle> articles = new ArrayList<>(english ? corpus : cyrillic(corpus));
            List<Labelled> labels = new ArrayList<>();
            List<Integer> ends = corpus.stream().map(this::endOfStory).toList();
            for (Kind kind : kinds) {
                if (kind == Kind.LABEL && headlines.isEmpty()) {
                    continue;
                }
                String phrase = pick(written.of(kind, english)) + kind.suffix(random);
                double fraction = kind.maxFraction() * (0.1 + 0.9 * random.nextDouble());
                boolean atEnd = kind.endsArticles(random);
                String line = phrase;
                for (int a = 0; a < articles.size(); a++) {
                    if (random.nextDouble() < fraction) {
                        String headline = kind == Kind.LABEL ? pick(headlines) : "";
                        line = phrase + (english ? headline : cyrillic(headline));
                        int at = atEnd ? articles.get(a).lines().size() : kind.place(ends.get(a), random);
                        articles.set(a, inserted(articles.get(a), at, List.of(line)));
                    }
                }
                labels.add(new Labelled(line, kind == Kind.LABEL ? Match.PREFIX : Match.WORDS, kind.isSpam()));
            }
            String name = kinds.size() > 1 ? "short lines" : kinds.get(0).name().toLowerCase(Locale.ROOT);
            samples.add(sample(WRITTEN + name + (english ? "" : ", other languages"), articles, labels));
        }
    }

    /** Starts the first sentence of many or all stories with the site's name or a city. */
    private void addDateline(List<SiteArticle> corpus, List<Sample> samples) {
        String name = random.nextBoolean()
                ? corpus.get(0).site().split("\\.", -1)[0].toUpperCase(Locale.ROOT)
                : pick(written.of(Kind.DATELINE, true));
        String prefix = name + pick(List.of(" – ", " - ", ": ", " (Reuters) - "));
        double fraction = 0.3 + random.nextDouble();
        List<SiteArticle> articles = new ArrayList<>();
        List<Labelled> labels = List.of();
        for (SiteArticle article : corpus) {
            List<String> lines = new ArrayList<>(article.lines());
            List<String> story = storySentences(article);
            if (!story.isEmpty() && random.nextDouble() < fraction) {
                lines.set(lines.indexOf(story.get(0)), prefix + story.get(0));
                labels = List.of(new Labelled(prefix + "The story", Match.PREFIX, false));
            }
            articles.add(article.withLines(lines));
        }
        addBothLanguages("dateline", articles, labels, samples);
    }

    /** Inserts a table with the same rows and changing figures, as in daily reports of losses, prices or the weather. */
    private void addTable(List<SiteArticle> corpus, boolean english, List<Sample> samples) {
        List<String> names = Stream.generate(() -> pick(written.of(Kind.FIGURE, english)))
                .limit(3 + random.nextInt(3))
                .toList();
        String format = pick(ROW_FORMATS);
        boolean atEnd = random.nextBoolean();
        int count = 3 + random.nextInt(corpus.size() - 2);
        List<SiteArticle> articles = new ArrayList<>(english ? corpus : cyrillic(corpus));
        List<String> rows = List.of();
        for (int a = 0; a < count; a++) {
            rows = names.stream()
                    .map(name -> String.format(Locale.ROOT, format, name, random.nextInt(900), random.nextInt(10)))
                    .toList();
            int end = endOfStory(corpus.get(a));
            articles.set(a, inserted(articles.get(a), atEnd ? end : Kind.FIGURE.place(end, random), rows));
        }
        List<Labelled> labels = rows.stream()
                .limit(2)
                .flatMap(row -> Stream.of(Match.values()).map(match -> new Labelled(row, match, false)))
                .toList();
        samples.add(sample("table", articles, labels));
    }

    /** Adds a corpus both as it is and in Cyrillic letters, so that the classifier cannot read its words. */
    private void addBothLanguages(
            String kind, List<SiteArticle> articles, List<Labelled> labels, List<Sample> samples) {
        if (labels.isEmpty()) {
            return;
        }
        samples.add(sample(kind, articles, labels));
        samples.add(sample(
                kind + TRANSLITERATED,
                cyrillic(articles),
                labels.stream()
                        .map(label -> new Labelled(cyrillic(label.line), label.match, label.spam))
                        .toList()));
    }

    private Sample sample(String kind, List<SiteArticle> articles, List<Labelled> labels) {
        Map<Long, Boolean> spam = new HashMap<>();
        labels.forEach(label -> spam.put(articles.get(0).key(label.line, label.match, keys), label.spam));
        return new Sample(kind, List.copyOf(articles), spam);
    }

    private List<String> storySentences(SiteArticle article) {
        List<String> sentences = new ArrayList<>();
        for (Verdict verdict : classifier.apply(article.article())) {
            String line = article.article().text(verdict.paragraph());
            boolean complete = SENTENCE_ENDS.indexOf(line.charAt(line.length() - 1)) >= 0;
            if (isStorySentence(verdict) && complete && !repeated.contains(line)) {
                sentences.add(line);
            }
        }
        return sentences;
    }

    /** Returns the index after the last sentence of the story. */
    private int endOfStory(SiteArticle article) {
        List<Verdict> verdicts = classifier.apply(article.article());
        int end = verdicts.size();
        while (end > 0 && !isStorySentence(verdicts.get(end - 1))) {
            end--;
        }
        return end == 0 ? verdicts.size() : end;
    }

    private static boolean isStorySentence(Verdict verdict) {
        return verdict.paragraph().length() >= MIN_SENTENCE_CHARS && verdict.probability("spam") < MAX_STORY_SCORE;
    }

    /** Keeps only the lines that follow an article's story. */
    private SiteArticle withStory(SiteArticle article, List<String> story) {
        List<String> lines = article.lines();
        return inserted(article.withLines(lines.subList(endOfStory(article), lines.size())), 0, story);
    }

    private static SiteArticle inserted(SiteArticle article, int at, List<String> more) {
        List<String> lines = new ArrayList<>(article.lines());
        lines.addAll(at, more);
        return article.withLines(lines);
    }

    private static List<SiteArticle> cyrillic(List<SiteArticle> articles) {
        return articles.stream()
                .map(article -> article.withLines(
                        article.lines().stream().map(TrainingSamples::cyrillic).toList()))
                .toList();
    }

    private static String cyrillic(String line) {
        char[] chars = line.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            int letter = LATIN.indexOf(Character.toLowerCase(chars[i]));
            if (letter >= 0) {
                char other = CYRILLIC.charAt(letter);
                chars[i] = Character.isUpperCase(chars[i]) ? Character.toUpperCase(other) : other;
            }
        }
        return new String(chars);
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
