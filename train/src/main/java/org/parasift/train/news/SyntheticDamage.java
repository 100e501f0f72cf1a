package org.parasift.train.news;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/**
 * Adds scraping defects to labelled articles: boilerplate attached to a sentence, tables, narrow columns, timestamps, line breaks at
 * links, reader comments, notices and repeated blocks. It also generates error pages and news briefs. The same data and seed give the same rows.
 */
final class SyntheticDamage {
    private static final Set<String> SITE_KINDS = Set.of("promo", "furniture", "byline");
    private static final Pattern PERSONAL = Pattern.compile("\\b(I|[Ww]e|[Yy]ou|[Mm]y|[Oo]ur)\\b");
    private static final Pattern ATTRIBUTED = Pattern.compile("\\b(said|says|told|wrote|added)\\b");
    private static final int LONGEST = 16;
    private static final int BRIEF_EVERY = 3;

    /** The kind of the rows that show a defect, unlike the copied rows around them. */
    static final String FOCUS = "damage";

    private final List<List<Example>> articles;
    private final List<String> titles;

    /** The articles' own headlines, by ID. */
    private final Map<String, String> headlines = new HashMap<>();

    private final List<String> siteLines;
    private final List<String> notices;
    private final List<String> comments;
    private final SplittableRandom random;

    /** The article being built. */
    private final List<SyntheticParagraph> parts = new ArrayList<>();

    /** Sentences of its story that it does not contain yet. */
    private final List<String> unused = new ArrayList<>();

    private SyntheticDamage(NewsData data, long seed) {
        articles = Example.byArticle(data.labelled()).values().stream()
                .filter(rows -> rows.stream().filter(SyntheticDamage::isProse).count() >= 8)
                .toList();
        titles = data.headlines();
        data.raw().forEach(raw -> headlines.put(raw.article().id(), raw.title()));
        List<Example> spam = Stream.concat(data.labelled().stream(), data.pages().stream())
                .filter(row -> row.sure() == Sure.YES
                        && NewsData.isSpam(row)
                        && !row.text().contains("]("))
                .toList();
        siteLines = texts(spam.stream().filter(row -> SITE_KINDS.contains(row.kind())), 1, 20);
        notices = texts(spam.stream().filter(row -> SITE_KINDS.contains(row.kind())), 14, 120);
        comments = texts(spam.stream().filter(row -> row.kind().equals(WebPages.COMMENT)), 10, 120);
        random = new SplittableRandom(seed);
    }

    private static List<String> texts(Stream<Example> rows, int leastWords, int mostWords) {
        return rows.map(Example::text)
                .filter(text -> Sentences.words(text) >= leastWords && Sentences.words(text) <= mostWords)
                .distinct()
                .toList();
    }

    private static boolean isProse(Example row) {
        return row.sure() == Sure.YES && !NewsData.isSpam(row) && Sentences.isProse(row.text(), 8);
    }

    /** Generates {@code count} articles, or none if the data has no usable article, headline or boilerplate. */
    static List<Example> make(NewsData data, int count, long seed) {
        SyntheticDamage maker = new SyntheticDamage(data, seed);
        List<Example> rows = new ArrayList<>();
        if (!maker.articles.isEmpty() && !maker.siteLines.isEmpty() && !maker.titles.isEmpty()) {
            for (int i = 0; i < count; i++) {
                rows.addAll(maker.article("damaged-" + i));
                if (i % BRIEF_EVERY == 0) {
                    rows.addAll(maker.brief("brief-" + i));
                }
            }
        }
        return rows;
    }

    private List<Example> article(String id) {
        List<Example> source = pick(articles);
        begin(source);
        // The end of the story must weigh as much as the boilerplate that follows it.
        parts.add(focus(parts.remove(parts.size() - 1)));
        if (random.nextInt(16) == 0) {
            insertSubHeadings();
        }
        switch (random.nextInt(22)) {
            case 0, 1, 2, 3 -> attachBoilerplate();
            case 4, 15, 16 -> insertTable();
            case 5 -> wrap();
            case 6, 7 -> endShortly();
            case 8, 20 -> addTimestamps();
            case 9 -> breakAtLinks();
            case 10, 11 -> addComments();
            case 12, 13, 19 -> addNotices();
            case 14 -> repeatBlock();
            case 17, 18 -> parts.add(2 + random.nextInt(parts.size() - 2), focus(spam(pick(titles))));
            default -> errorPage();
        }
        for (int left = random.nextBoolean() ? 0 : random.nextInt(4); left > 0; left--) {
            parts.add(spam(random.nextInt(3) == 0 ? pick(titles) : pick(siteLines)));
        }
        return SyntheticParagraph.rows(id, parts, source.get(0).site());
    }

    /** Makes a news brief of up to three sentences, so that shortness is not mistaken for a sign of an error page. */
    private List<Example> brief(String id) {
        List<Example> source = pick(articles);
        List<String> sentences = source.stream()
                .filter(SyntheticDamage::isProse)
                .flatMap(row -> Sentences.of(row.text()).stream())
                .filter(sentence -> Sentences.isProse(sentence, 4))
                .toList();
        parts.clear();
        unused.clear();
        unused.addAll(sentences);
        List<String> title =
                List.of(headlines.getOrDefault(source.get(0).article().id(), "").split("\\h+", -1));
        if (title.size() >= 3 && random.nextInt(5) > 0) {
            int words = random.nextBoolean() ? title.size() : Math.min(title.size(), 3 + random.nextInt(4));
            parts.add(focus(own(String.join(" ", title.subList(0, words)))));
        }
        for (int left = random.nextBoolean() ? 1 : 2 + random.nextInt(2); left > 0 && !unused.isEmpty(); left--) {
            parts.add(focus(own(shortSentence(random.nextBoolean() ? 18 : 99, unused.get(0)))));
        }
        if (parts.isEmpty() || random.nextInt(4) == 0) {
            parts.add(focus(spam(pick(siteLines))));
        }
        return SyntheticParagraph.rows(id, parts, source.get(0).site());
    }

    /** Copies an article up to a random paragraph of prose. */
    private void begin(List<Example> source) {
        parts.clear();
        unused.clear();
        int left = 3 + random.nextInt(random.nextBoolean() ? 4 : LONGEST);
        for (Example row : source) {
            if (left > 0) {
                parts.add(new SyntheticParagraph(row.text(), NewsData.isSpam(row), row.kind(), row.counts()));
                left -= isProse(row) ? 1 : 0;
            } else if (isProse(row)) {
                Sentences.of(row.text()).stream()
                        .filter(sentence -> Sentences.isProse(sentence, 4))
                        .forEach(unused::add);
            }
        }
    }

    private void insertSubHeadings() {
        String same = draw("sub-headings").replace(":", "") + ":";
        boolean repeated = random.nextBoolean();
        for (int p = parts.size() - 1; p > 1; p -= 2) {
            if (isOwnProse(p)) {
                parts.add(p, focus(own(repeated ? same : draw("sub-headings"))));
            }
        }
    }

    private void attachBoilerplate() {
        int p = random.nextInt(3) > 0 ? parts.size() - 1 : random.nextInt(parts.size());
        if (isOwnProse(p)) {
            String first = Sentences.of(parts.get(p).text()).get(0);
            String text = random.nextBoolean() && Sentences.isProse(first, 8)
                    ? first
                    : parts.get(p).text();
            text = random.nextInt(3) == 0 ? shortSentence(9, text) : text;
            String gap = random.nextInt(8) == 0 ? "" : " ";
            parts.set(p, focus(own(random.nextInt(3) == 0 ? attachment() + " " + text : text + gap + attachment())));
        }
        if (random.nextInt(3) == 0) {
            parts.add(focus(spam(attachment() + " " + attachment())));
        }
    }

    /** Takes an unused sentence of at most this many words, if there is one. */
    private String shortSentence(int words, String otherwise) {
        for (int i = 0; i < unused.size(); i++) {
            if (Sentences.words(unused.get(i)) <= words) {
                return unused.remove(i);
            }
        }
        return otherwise;
    }

    private String attachment() {
        return switch (random.nextInt(6)) {
            case 0, 1 -> pick(siteLines);
            case 2 -> notice();
            case 3 -> draw("glued") + " " + draw("glued");
            default -> draw("glued");
        };
    }

    private void insertTable() {
        int columns = 2 + random.nextInt(4);
        int style = random.nextInt(6);
        List<String> kinds = IntStream.range(0, columns)
                .mapToObj(c -> pick(Phrases.list("table-cells")))
                .toList();
        String border = pick(List.of("\t", " | ", "    "));
        List<SyntheticParagraph> table = new ArrayList<>();
        for (int row = 0, rows = 3 + random.nextInt(7); row < rows; row++) {
            List<String> cells = new ArrayList<>();
            for (int c = 0; c < columns; c++) {
                cells.add(
                        row == 0
                                ? draw("table-heads")
                                : c == 0 ? draw("countries") : Phrases.fill(kinds.get(c), random));
            }
            switch (style) {
                case 0, 1 -> cells.forEach(cell -> table.add(random.nextInt(6) == 0 ? focus(own(cell)) : own(cell)));
                case 2 -> table.add(own(String.join(border, cells)));
                case 3 -> table.add(own(String.join(" ", cells)));
                default -> {
                    table.add(own("| " + String.join(" | ", cells) + " |"));
                    if (row == 0) {
                        table.add(own("|" + " --- |".repeat(columns)));
                    }
                }
            }
        }
        parts.addAll(
                2 + random.nextInt(parts.size() - 1),
                style < 2 ? table : table.stream().map(SyntheticDamage::focus).toList());
    }

    /** Sets the text in a narrow column, with page numbers and a running header. */
    private void wrap() {
        int width = 26 + random.nextInt(50);
        List<SyntheticParagraph> lines = new ArrayList<>();
        for (SyntheticParagraph part : parts) {
            StringBuilder line = new StringBuilder();
            for (String word : part.text().split("\\h+", -1)) {
                if (!line.toString().isBlank() && line.length() + word.length() > width) {
                    lines.add(new SyntheticParagraph(line.toString(), part.spam(), part.kind(), part.sure()));
                    line.setLength(0);
                }
                line.append(word).append(' ');
            }
            lines.add(new SyntheticParagraph(line.toString(), part.spam(), part.kind(), part.sure()));
        }
        String header = draw("outlets");
        int height = 10 + random.nextInt(40);
        parts.clear();
        for (int i = 0; i < lines.size(); i++) {
            if (i % height == 0) {
                if (i > 0) {
                    parts.add(spam("Page " + i / height + " of " + (lines.size() / height + 1)));
                }
                parts.add(spam(header));
            }
            parts.add(lines.get(i));
        }
    }

    private void endShortly() {
        // The sentence that shares the fewest words with the story is the easiest to mistake for boilerplate.
        String story = parts.stream().map(SyntheticParagraph::text).collect(Collectors.joining(" "));
        unused.stream()
                .filter(sentence -> Sentences.words(sentence) <= 14)
                .min(Comparator.comparingLong(sentence -> Stream.of(sentence.split("\\W+", -1))
                        .filter(word -> word.length() > 3 && story.contains(word))
                        .count()))
                .ifPresent(sentence -> parts.add(focus(own(sentence))));
        parts.add(spam(random.nextBoolean() ? draw("story-lists") : pick(siteLines)));
    }

    private void addTimestamps() {
        String mark = random.nextBoolean() ? Phrases.list("update-marks").get(0) : pick(Phrases.list("update-marks"));
        for (int p = random.nextBoolean() ? 1 : parts.size() - 1; p < parts.size(); p++) {
            if (isOwnProse(p)) {
                String first = Sentences.of(parts.get(p).text()).get(0);
                String text = Sentences.isProse(first, 6) ? first : parts.get(p).text();
                text = random.nextBoolean() ? shortSentence(14, text) : text;
                SyntheticParagraph update = own(Phrases.fill(mark, random) + " " + text);
                parts.set(p, Sentences.words(text) <= 14 ? focus(update) : update);
            }
        }
    }

    private void breakAtLinks() {
        for (int p = parts.size() - 1; p >= 0; p--) {
            if (isOwnProse(p) && random.nextBoolean()) {
                List<String> words = List.of(parts.remove(p).text().split("\\h+", -1));
                int from = 1 + random.nextInt(words.size() - 2);
                int to = Math.min(words.size() - 1, from + 1 + random.nextInt(4));
                parts.addAll(
                        p,
                        Stream.of(words.subList(0, from), words.subList(from, to), words.subList(to, words.size()))
                                .map(piece -> own(String.join(" ", piece)))
                                .toList());
            }
        }
    }

    /** Quotations from the rest of the story stand in for comments on its topic, if other lines mark them as comments. */
    private void addComments() {
        boolean named = random.nextInt(4) > 0;
        if (!named || random.nextInt(5) > 0) {
            parts.add(spam(draw("comment-heads")));
        }
        String name = pick(Phrases.list("commenters"));
        String time = random.nextBoolean() ? pick(Phrases.list("comment-times")) : "";
        String action = random.nextBoolean() ? draw("comment-actions") : "";
        List<String> quoted = new ArrayList<>(unused.stream()
                .filter(text -> PERSONAL.matcher(text).find()
                        && !ATTRIBUTED.matcher(text).find())
                .map(text -> text.replaceAll("[\"“”]", ""))
                .toList());
        for (int left = 2 + random.nextInt(6); left > 0; left--) {
            for (String line : named ? List.of(name, time) : List.<String>of()) {
                if (!line.isEmpty()) {
                    parts.add(spam(Phrases.fill(line, random)));
                }
            }
            int source = random.nextInt(5);
            parts.add(spam(
                    source < 3 && !quoted.isEmpty()
                            ? quoted.remove(0)
                            : source < 4 && !comments.isEmpty() ? pick(comments) : draw("comments")));
            parts.add(focus(parts.remove(parts.size() - 1)));
            if (!action.isEmpty()) {
                parts.add(spam(action));
            }
        }
    }

    private void addNotices() {
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            parts.add(random.nextInt(4) > 0 ? parts.size() : random.nextInt(parts.size()), focus(spam(notice())));
        }
    }

    private String notice() {
        return notices.isEmpty() || random.nextBoolean() ? draw("notices") : pick(notices);
    }

    private void repeatBlock() {
        boolean ofStory = random.nextInt(3) == 0;
        List<SyntheticParagraph> block = new ArrayList<>();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            String other =
                    random.nextBoolean() ? notice() : pick(pick(articles)).text();
            block.add(spam(ofStory ? parts.get(parts.size() - i).text() : other));
        }
        int story = parts.size();
        boolean scattered = !ofStory && random.nextBoolean();
        for (int copy = 0, copies = 3 + random.nextInt(random.nextBoolean() ? 5 : 40); copy < copies; copy++) {
            parts.addAll(scattered ? Math.max(1, story - copy) : parts.size(), block);
        }
    }

    private void errorPage() {
        parts.clear();
        for (int left = random.nextBoolean() ? 0 : random.nextInt(8); left > 0; left--) {
            parts.add(spam(pick(siteLines)));
        }
        if (random.nextInt(4) > 0) {
            parts.add(spam(draw("error-titles")));
        }
        for (int left = random.nextInt(5) + (parts.isEmpty() ? 1 : 0); left > 0; left--) {
            parts.add(spam(draw("error-lines") + (random.nextBoolean() ? "" : " " + draw("error-lines"))));
        }
        // Real error pages also have lines that the templates do not cover.
        if (parts.size() > 2 && random.nextBoolean()) {
            parts.add(1 + random.nextInt(parts.size()), spam(draw(random.nextBoolean() ? "questions" : "opinions")));
        }
        parts.replaceAll(SyntheticDamage::focus);
    }

    private boolean isOwnProse(int p) {
        return parts.get(p).sure()
                && !parts.get(p).spam()
                && Sentences.isProse(parts.get(p).text(), 8);
    }

    private static SyntheticParagraph focus(SyntheticParagraph part) {
        return new SyntheticParagraph(part.text(), part.spam(), FOCUS, true);
    }

    private static SyntheticParagraph own(String text) {
        return new SyntheticParagraph(text, false, "layout", true);
    }

    private static SyntheticParagraph spam(String text) {
        return SyntheticParagraph.spam(text, "furniture");
    }

    private String draw(String list) {
        return Phrases.draw(list, random);
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
