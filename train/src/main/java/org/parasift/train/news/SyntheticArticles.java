package org.parasift.train.news;

import static org.parasift.train.news.internal.examples.SyntheticParagraph.spam;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.Prose;
import org.parasift.train.news.internal.examples.SyntheticParagraph;

/**
 * Generates articles with kinds of spam that are rare in labelled data: text from unrelated articles, teasers, and
 * repeated sentences and titles. Deterministic.
 */
final class SyntheticArticles {

    private static final String PREFIX = "splice-";
    private static final int LONGEST_HOST = 60;

    private static final String[] PREFIXES = {
        "", "", "", "", "READ MORE: ", "Read: ", "RELATED: ", "SEE ALSO: ",
        "MORE: ", "Also read: ", "Related: ", "Read more: ", "WATCH: ", "Opinion: ", "Recommended: ", "ALSO: "
    };
    private static final String[] HEADS = {
        "More from this section", "You may also like", "Related stories", "Trending",
        "Most read", "Recommended", "Popular now", "Top stories"
    };
    private static final String[] NAMES = {"News", "Politics", "The Daily Post", "World News", "Opinion"};
    private static final String[] MARKS = {" - ", " | ", " – "};
    private static final String[] FRAMES = {
        "%s", "%s", "%s", "%s", "%s", "• %s", "· %s",
        "▸ %s", "→ %s", "- %s", "* %s", "› %s", "1. %s", "%s |",
        "%s…", "%s ›", "%s Read more", "%s | 5 min read", "%s Jun 3, 2019"
    };

    private final SplicingPool pool;
    private final Settings settings;
    private final SplittableRandom random;
    private List<SyntheticParagraph> parts = List.of();

    private SyntheticArticles(SplicingPool pool, Settings settings, long seed) {
        this.settings = settings;
        this.pool = pool;
        this.random = new SplittableRandom(seed);
    }

    /**
     * Returns the rows of articles named {@code splice-i}. Throws {@link TooFewRowsException} if the pool has no host,
     * prose or headline.
     */
    static List<Example> make(SplicingPool pool, int articles, long seed) {
        return make(pool, articles, Settings.defaults(), seed);
    }

    /** Makes the articles with other probabilities of insertion. */
    static List<Example> make(SplicingPool pool, int articles, Settings settings, long seed) {
        if (pool.hosts().isEmpty() || pool.alike().isEmpty() || pool.titles().isEmpty()) {
            throw new TooFewRowsException(pool.hosts().size() + " articles to splice into, "
                    + pool.alike().size() + " to take prose from, "
                    + pool.titles().size()
                    + " headlines (expected some of each)");
        }
        SyntheticArticles maker = new SyntheticArticles(pool, settings, seed);
        List<Example> rows = new ArrayList<>();
        for (int i = 0; i < articles; i++) {
            rows.addAll(maker.article(PREFIX + i));
        }
        return rows;
    }

    static int number(Article article) {
        return Integer.parseInt(article.id().substring(PREFIX.length()));
    }

    private List<Example> article(String id) {
        SplicingArticle host = pick(pool.hosts());
        parts = new ArrayList<>(host.beginning(Math.min(host.paragraphs().size(), LONGEST_HOST)));
        if (happens("first-stage.splices.repeated-sentence-probability")) {
            repeatSentence(host);
        }
        if (happens("first-stage.splices.unrelated-text-probability")) {
            for (int stories = random.nextInt(3) == 0 ? 2 : 1; stories > 0; stories--) {
                insertProse(host);
            }
        }
        if (happens("first-stage.splices.teaser-probability")) {
            for (int teasers = 1 + random.nextInt(3); teasers > 0; teasers--) {
                int at = 1 + random.nextInt(parts.size());
                parts.add(at, spam(PREFIXES[random.nextInt(PREFIXES.length)] + pick(pool.titles()), Kinds.TEASER));
            }
        }
        if (happens("first-stage.splices.headline-list-probability")) {
            insertHeadlines();
        }
        if (!host.title().isEmpty() && happens("first-stage.splices.title-probability")) {
            repeatTitle(host);
        }
        return SyntheticParagraph.rows(id, parts, host.site());
    }

    /** Repeats a sentence, sometimes without a few words, as pull-quotes and reworded leads do. */
    private void repeatSentence(SplicingArticle host) {
        List<String> prose = host.prose(20).stream()
                .filter(p -> p < LONGEST_HOST)
                .map(host.paragraphs()::get)
                .toList();
        if (prose.isEmpty()) {
            return;
        }
        String source = pick(prose);
        List<String> sentences = Prose.sentences(source).stream()
                .filter(sentence -> Prose.words(sentence) >= 8 && Prose.words(sentence) <= 40)
                .toList();
        if (sentences.isEmpty()) {
            return;
        }
        String sentence = pick(sentences);
        if (random.nextDouble() < 0.3) {
            sentence = sentence.replaceAll("^[“”\"]+|[“”\"]+$", "");
        }
        if (random.nextDouble() < 0.2) {
            StringBuilder fewer = new StringBuilder();
            for (String word : sentence.split(" ", -1)) {
                fewer.append(random.nextDouble() < 0.08 ? "" : word + " ");
            }
            sentence = fewer.toString().strip();
        }
        int at = host.paragraphs().indexOf(source) + 1 + random.nextInt(4);
        if (!sentence.isBlank()) {
            parts.add(Math.max(1, Math.min(parts.size(), at)), spam(sentence, Kinds.REPEAT));
        }
    }

    /** Inserts one to four paragraphs of another story, sometimes with its headline. */
    private void insertProse(SplicingArticle host) {
        boolean hard = happens("first-stage.splices.similar-topic-probability");
        SplicingArticle donor = pick(hard || pool.others().isEmpty() ? pool.alike() : pool.others());
        if (donor.id().equals(host.id())) {
            return;
        }
        List<String> prose = donor.prose(10).stream()
                .filter(p -> donor.proseWords().get(p) <= 150)
                .map(donor.paragraphs()::get)
                .toList();
        if (prose.isEmpty()) {
            return;
        }
        int from = random.nextInt(prose.size());
        int count = new int[] {1, 1, 1, 2, 2, 3, 4}[random.nextInt(7)];
        List<SyntheticParagraph> block = new ArrayList<>();
        if (!donor.title().isEmpty() && random.nextDouble() < 0.35) {
            block.add(spam(donor.title(), Kinds.TEASER));
        }
        for (String text : prose.subList(from, Math.min(prose.size(), from + count))) {
            block.add(spam(text, Kinds.BLURB));
        }
        parts.addAll(1 + random.nextInt(parts.size()), block);
    }

    /** Inserts a list of headlines, usually at the end. */
    private void insertHeadlines() {
        int count = new int[] {2, 3, 4, 5, 6, 8, 10, 14}[random.nextInt(8)];
        String frame = FRAMES[random.nextInt(FRAMES.length)];
        List<SyntheticParagraph> block = new ArrayList<>();
        if (random.nextDouble() < 0.3) {
            block.add(spam(HEADS[random.nextInt(HEADS.length)], Kinds.TEASER));
        }
        for (int i = 0; i < count; i++) {
            block.add(spam(frame.replace("%s", pick(pool.titles())), Kinds.TEASER));
        }
        int at = random.nextDouble() < 0.75 ? parts.size() : 1 + random.nextInt(parts.size());
        parts.addAll(at, block);
    }

    /** Adds the title if it is missing, then repeats it. */
    private void repeatTitle(SplicingArticle host) {
        String title = host.title();
        int repeats = new int[] {0, 0, 1, 1, 2}[random.nextInt(5)];
        if (!parts.get(0).text().equals(title)) {
            parts.add(0, new SyntheticParagraph(title, false, Kinds.TITLE, true));
        }
        for (int i = 0; i < repeats; i++) {
            parts.add(1, spam(pageTitle(host), Kinds.REPEAT));
        }
        if (random.nextDouble() < 0.3) {
            parts.add(1 + random.nextInt(parts.size()), spam(pageTitle(host), Kinds.REPEAT));
        }
    }

    /** Returns a title as in a page's head or above a player, sometimes with the site's name. */
    private String pageTitle(SplicingArticle host) {
        return switch (random.nextInt(8)) {
            case 0 -> host.title().toUpperCase(Locale.ROOT);
            case 1, 2 -> host.title() + MARKS[random.nextInt(MARKS.length)] + siteName(host);
            default -> host.title();
        };
    }

    private String siteName(SplicingArticle host) {
        return host.site().isEmpty() || random.nextBoolean() ? NAMES[random.nextInt(NAMES.length)] : host.site();
    }

    private boolean happens(String probabilityKey) {
        return random.nextDouble() < settings.number(probabilityKey);
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
