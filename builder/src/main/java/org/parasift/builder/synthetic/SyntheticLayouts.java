package org.parasift.builder.synthetic;

import static org.parasift.builder.examples.SyntheticParagraph.spam;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.train.corpus.Example;

/**
 * Generates articles in rare layouts: lists of unseen names, digests by country, timelines, interviews, live blogs,
 * press database exports, and boilerplate in mid-story. Deterministic.
 */
public final class SyntheticLayouts {
    private static final String PREFIX = "layout-";
    private static final int LONGEST = 25;

    private static final List<String> ENDS =
            List.of("", "", "", "n", "v", "k", "r", "sky", "ov", "ian", "ez", "bad", "shvili", "enko", "d", "m");

    private final Sources pool;
    private final SplittableRandom random;
    /** The article that is being made. */
    private final List<SyntheticParagraph> parts = new ArrayList<>();

    /** A real article. Only the paragraphs of its own prose are sure. The site and title are empty if unknown. */
    public record Story(String site, String title, List<SyntheticParagraph> paragraphs) {
        public Story {
            paragraphs = List.copyOf(paragraphs);
        }
    }

    /**
     * The texts that fill the layouts.
     *
     * @param hosts the stories to lay out
     * @param alike stories on the same topic
     * @param others stories on other topics
     * @param titles the headlines of teasers
     * @param siteLines lines that are spam in any article
     */
    public record Sources(
            List<Story> hosts, List<Story> alike, List<Story> others, List<String> titles, List<String> siteLines) {
        public Sources {
            hosts = List.copyOf(hosts);
            alike = List.copyOf(alike);
            others = List.copyOf(others);
            titles = List.copyOf(titles);
            siteLines = List.copyOf(siteLines);
        }
    }

    private SyntheticLayouts(Sources pool, long seed) {
        this.pool = pool;
        this.random = new SplittableRandom(seed);
    }

    /** Returns the rows of articles named {@code layout-i}. */
    public static List<Example> make(Sources pool, int articles, long seed) {
        List<Example> rows = new ArrayList<>();
        if (pool.hosts().isEmpty()
                || pool.titles().isEmpty()
                || pool.siteLines().isEmpty()) {
            return rows;
        }
        SyntheticLayouts maker = new SyntheticLayouts(pool, seed);
        for (int i = 0; i < articles; i++) {
            rows.addAll(maker.article(PREFIX + i));
        }
        return rows;
    }

    private List<Example> article(String id) {
        Story host = pick(pool.hosts());
        parts.clear();
        switch (random.nextInt(10)) {
            case 0, 1 -> withNames(host);
            case 2 -> digest();
            case 3 -> inPieces(host, random.nextBoolean() ? this::date : () -> phrase("sub-headings"));
            case 4 -> answers(host);
            case 5 -> liveBlog();
            case 6 -> export(host);
            case 7 -> sentences(host);
            default -> story(host, LONGEST);
        }
        insertSiteLines();
        switch (random.nextInt(6)) {
            case 0, 1 -> end();
            case 2 -> otherStories();
            default -> {
                // the story ends the article
            }
        }
        return SyntheticParagraph.rows(id, parts, host.site());
    }

    /** The beginning of an article, mostly below its title. */
    private void story(Story host, int most) {
        if (!host.title().isEmpty()
                && !host.paragraphs().getFirst().text().equals(host.title())
                && random.nextInt(4) > 0) {
            own(host.title());
        }
        parts.addAll(host.paragraphs().subList(0, Math.min(host.paragraphs().size(), 3 + random.nextInt(most))));
    }

    private void withNames(Story host) {
        story(host, 12);
        List<SyntheticParagraph> list = new ArrayList<>();
        int lists = 1 + random.nextInt(2);
        int wordsEach = 1 + random.nextInt(3);
        String mark = pick(List.of("", "", "", "- ", "• ", "* "));
        for (int i = 0; i < lists; i++) {
            list.add(SyntheticParagraph.own(phrase("list-heads")));
            for (int names = 3 + random.nextInt(15); names > 0; names--) {
                list.add(SyntheticParagraph.own(
                        mark + name(wordsEach) + (random.nextInt(8) == 0 ? " (" + name(1) + ")" : "")));
            }
        }
        parts.addAll(Math.min(parts.size(), 2 + random.nextInt(parts.size())), list);
    }

    /** Short news of several stories, each under a heading. */
    private void digest() {
        boolean capitals = random.nextInt(3) == 0;
        boolean repeated = random.nextBoolean();
        String under = phrase("sub-headings").replace(":", "") + (random.nextBoolean() ? ":" : "");
        for (int stories = 3 + random.nextInt(6); stories > 0; stories--) {
            String country = phrase("countries");
            own(capitals ? country.toUpperCase(Locale.ROOT) : country);
            if (repeated) {
                own(under);
            }
            prose(pick(pool.alike().isEmpty() ? pool.hosts() : pool.alike()), 1 + random.nextInt(3));
        }
    }

    /** Divides a story into sections with headings. */
    private void inPieces(Story host, Supplier<String> heading) {
        if (!host.title().isEmpty()) {
            own(host.title());
        }
        List<String> prose = proseOf(host);
        int p = 0;
        while (p < Math.min(prose.size(), LONGEST)) {
            own(heading.get());
            for (int left = 1 + random.nextInt(3); left > 0 && p < prose.size(); left--) {
                own(prose.get(p++));
            }
        }
        if (parts.isEmpty()) {
            story(host, LONGEST);
        }
    }

    private void answers(Story host) {
        story(host, 2);
        String[] marks = pick(List.of("Q: |A: ", "Question: |Answer: ", "|", "Q. |A. ", "|A: "))
                .split("\\|", -1);
        List<String> prose = proseOf(host);
        for (int questions = 3 + random.nextInt(6); questions > 0; questions--) {
            own(marks[0] + phrase("questions"));
            own(marks[1] + (random.nextInt(3) == 0 || prose.isEmpty() ? phrase("short-answers") : pick(prose)));
        }
    }

    private void liveBlog() {
        own(pick(pool.hosts()).title().isEmpty() ? "Live updates" : phrase("countries") + ": live updates");
        String time = phrase("times");
        int entries = 3 + random.nextInt(6);
        for (int i = 1; i <= entries; i++) {
            site(time.replace("%d", Integer.toString(i + random.nextInt(2))));
            Story story = pick(pool.hosts());
            if (!story.title().isEmpty()) {
                own(story.title());
            }
            prose(story, 1 + random.nextInt(2));
            if (random.nextInt(4) == 0) {
                site(phrase("share"));
            }
        }
    }

    /** Surrounds an article with the fields of a press database export. */
    private void export(Story host) {
        int words = 150 + random.nextInt(900);
        String title = host.title().isEmpty() ? phrase("countries") + " agrees to new talks" : host.title();
        boolean nexis = random.nextBoolean();
        if (nexis) {
            site((1 + random.nextInt(40)) + " of 50 DOCUMENTS");
        }
        site("The " + name(1) + pick(List.of(" Times", " Post", " Herald", " Gazette")));
        site(date() + pick(List.of("", ", " + phrase("days"), " " + phrase("days") + " Final Edition")));
        own(random.nextBoolean() ? title.toUpperCase(Locale.ROOT) : title);
        site((random.nextBoolean() ? "BYLINE: " : "By ") + name(2));
        if (random.nextBoolean()) {
            site("SECTION: NEWS; Pg. " + (1 + random.nextInt(30)));
        }
        site(nexis ? "LENGTH: " + words + " words" : words + " words");
        prose(host, LONGEST);
        if (random.nextBoolean()) {
            site("LOAD-DATE: " + date());
            site("LANGUAGE: ENGLISH");
            site("PUBLICATION-TYPE: Newspaper");
        }
        if (random.nextBoolean()) {
            site("Copyright 20" + (10 + random.nextInt(16)) + " " + name(1) + " Media");
        }
    }

    /** A story with a line for each sentence. */
    private void sentences(Story host) {
        for (String paragraph : proseOf(host)) {
            if (parts.size() < 2 * LONGEST) {
                Prose.sentences(paragraph).forEach(this::own);
            }
        }
        if (parts.isEmpty()) {
            story(host, LONGEST);
        }
    }

    /** Inserts prompts, boxes and teasers between the paragraphs. */
    private void insertSiteLines() {
        for (int lines = random.nextInt(4); lines > 0; lines--) {
            int at = 1 + random.nextInt(parts.size());
            switch (random.nextInt(5)) {
                case 0 -> parts.add(at, spam(phrase("appeals").replace("%s", phrase("letter")), "promo"));
                case 1 -> parts.add(at, teaser(pick(pool.titles())));
                default -> parts.add(at, spam(pick(pool.siteLines())));
            }
        }
        if (random.nextInt(8) == 0) {
            String line = phrase("box-lines");
            int boxes = 2 + random.nextInt(3);
            int at = 0;
            for (int i = 1; i <= boxes; i++) {
                at = Math.min(parts.size(), at + 1 + random.nextInt(4));
                parts.add(at, spam(String.format(Locale.ROOT, line, i, boxes)));
            }
            if (random.nextBoolean()) {
                parts.add(Math.min(parts.size(), at + 1), spam("end of list"));
            }
        }
    }

    /** Appends boilerplate to the story. */
    private void end() {
        for (int lines = 1 + random.nextInt(6); lines > 0; lines--) {
            parts.add(random.nextInt(3) == 0 ? teaser(pick(pool.titles())) : spam(pick(pool.siteLines())));
        }
    }

    /** Appends teasers, each with a title, a first sentence and sometimes a time or length. */
    private void otherStories() {
        if (random.nextBoolean()) {
            parts.add(teaser(phrase("story-lists")));
        }
        boolean alike = random.nextBoolean() || pool.others().isEmpty();
        boolean withProse = random.nextInt(3) > 0;
        int under = random.nextInt(4);
        for (int stories = 3 + random.nextInt(8); stories > 0; stories--) {
            Story story = pick(alike ? pool.hosts() : pool.others());
            parts.add(teaser(story.title().isEmpty() ? pick(pool.titles()) : story.title()));
            List<String> prose = proseOf(story);
            if (withProse && !prose.isEmpty()) {
                parts.add(spam(Prose.sentences(prose.getFirst()).getFirst(), Kinds.BLURB));
            }
            if (under == 0) {
                site(phrase("times").replace("%d", Integer.toString(1 + random.nextInt(11))));
            } else if (under == 1) {
                site("Duration " + random.nextInt(20) + ":" + (10 + random.nextInt(50)));
            }
        }
    }

    private void prose(Story story, int most) {
        List<String> prose = proseOf(story);
        prose.stream().limit(most).forEach(this::own);
        if (prose.isEmpty()) {
            own("Talks will go on next week, the foreign ministry said.");
        }
    }

    private static List<String> proseOf(Story story) {
        return story.paragraphs().stream()
                .filter(SyntheticParagraph::sure)
                .map(SyntheticParagraph::text)
                .toList();
    }

    /** Generates a name that appears in no text. */
    private String name(int words) {
        StringBuilder name = new StringBuilder();
        for (int w = 0; w < words; w++) {
            StringBuilder word = new StringBuilder();
            for (int s = 2 + random.nextInt(2); s > 0; s--) {
                word.append(phrase("syllables"));
            }
            word.append(pick(ENDS));
            word.setCharAt(0, Character.toUpperCase(word.charAt(0)));
            name.append(w == 0 ? "" : " ").append(word);
        }
        return name.toString();
    }

    private String date() {
        int day = 1 + random.nextInt(28);
        String month = phrase("months");
        int year = 1990 + random.nextInt(37);
        return switch (random.nextInt(5)) {
            case 0 -> day + " " + month + " " + year;
            case 1 -> month + " " + day + ", " + year;
            case 2 -> month + " " + year;
            case 3 -> phrase("days") + ", " + day + " " + month;
            default -> month + " " + day;
        };
    }

    private void own(String text) {
        parts.add(SyntheticParagraph.own(text));
    }

    private void site(String text) {
        parts.add(spam(text));
    }

    private static SyntheticParagraph teaser(String text) {
        return spam(text, Kinds.TEASER);
    }

    /** Picks a phrase from a list, leaving its placeholders as they are. */
    private String phrase(String list) {
        return pick(Phrases.list(list));
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
