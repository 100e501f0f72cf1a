package org.parasift.train.news;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.parasift.train.corpus.Example;

/**
 * Generates articles in rare layouts: lists of unseen names, digests by country, timelines, interviews, live blogs,
 * press database exports, and boilerplate in mid-story. Deterministic.
 */
final class SyntheticLayouts {
    private static final String PREFIX = "layout-";
    private static final int LONGEST = 25;

    private static final String[] COUNTRIES = words("countries");
    private static final String[] MONTHS = words("months");
    private static final String[] DAYS = words("days");
    private static final String[] SYLLABLES = words("syllables");
    private static final String[] ENDS = {
        "", "", "", "n", "v", "k", "r", "sky", "ov", "ian", "ez", "bad", "shvili", "enko", "d", "m"
    };
    private static final String[] LIST_HEADS = words("list-heads");
    private static final String[] SUB_HEADINGS = words("sub-headings");
    private static final String[] QUESTIONS = words("questions");
    private static final String[] SHORT_ANSWERS = words("short-answers");
    private static final String[] BOX_LINES = words("box-lines");
    private static final String[] TIMES = words("times");
    private static final String[] STORY_LISTS = words("story-lists");
    private static final String[] SHARE = words("share");
    private static final String[] LETTER = words("letter");
    private static final String[] APPEALS = words("appeals");

    private final SplicingPool pool;
    private final List<String> siteLines;
    private final SplittableRandom random;

    private SyntheticLayouts(SplicingPool pool, List<String> siteLines, long seed) {
        this.pool = pool;
        this.siteLines = siteLines;
        this.random = new SplittableRandom(seed);
    }

    /** Returns the rows of articles named {@code layout-i}; {@code siteLines} are lines that are spam in any article. */
    static List<Example> make(SplicingPool pool, List<String> siteLines, int articles, long seed) {
        List<Example> rows = new ArrayList<>();
        if (pool.hosts().isEmpty() || pool.titles().isEmpty() || siteLines.isEmpty()) {
            return rows;
        }
        SyntheticLayouts maker = new SyntheticLayouts(pool, siteLines, seed);
        for (int i = 0; i < articles; i++) {
            rows.addAll(maker.article(PREFIX + i));
        }
        return rows;
    }

    private List<Example> article(String id) {
        SplicingArticle host = pick(pool.hosts());
        List<SyntheticParagraph> parts = new ArrayList<>();
        switch (random.nextInt(10)) {
            case 0, 1 -> withNames(parts, host);
            case 2 -> digest(parts);
            case 3 -> inPieces(parts, host, random.nextBoolean() ? this::date : () -> pick(SUB_HEADINGS));
            case 4 -> answers(parts, host);
            case 5 -> liveBlog(parts);
            case 6 -> export(parts, host);
            case 7 -> sentences(parts, host);
            default -> story(parts, host, LONGEST);
        }
        insertSiteLines(parts);
        switch (random.nextInt(6)) {
            case 0, 1 -> end(parts);
            case 2 -> otherStories(parts);
            default -> {
                // the story ends the article
            }
        }
        return SyntheticParagraph.rows(id, parts, host.site());
    }

    /** The beginning of an article, mostly below its title. */
    private void story(List<SyntheticParagraph> parts, SplicingArticle host, int most) {
        if (!host.title().isEmpty() && !host.paragraphs().get(0).equals(host.title()) && random.nextInt(4) > 0) {
            own(parts, host.title());
        }
        parts.addAll(
                SyntheticParagraph.beginning(host, Math.min(host.paragraphs().size(), 3 + random.nextInt(most))));
    }

    private void withNames(List<SyntheticParagraph> parts, SplicingArticle host) {
        story(parts, host, 12);
        List<SyntheticParagraph> list = new ArrayList<>();
        int lists = 1 + random.nextInt(2);
        int wordsEach = 1 + random.nextInt(3);
        String mark = pick(new String[] {"", "", "", "- ", "• ", "* "});
        for (int i = 0; i < lists; i++) {
            own(list, pick(LIST_HEADS));
            int names = 3 + random.nextInt(15);
            for (int n = 0; n < names; n++) {
                own(list, mark + name(wordsEach) + (random.nextInt(8) == 0 ? " (" + name(1) + ")" : ""));
            }
        }
        parts.addAll(Math.min(parts.size(), 2 + random.nextInt(parts.size())), list);
    }

    /** Short news of several stories, each under a heading. */
    private void digest(List<SyntheticParagraph> parts) {
        boolean capitals = random.nextInt(3) == 0;
        boolean repeated = random.nextBoolean();
        String under = pick(SUB_HEADINGS).replace(":", "") + (random.nextBoolean() ? ":" : "");
        int stories = 3 + random.nextInt(6);
        for (int i = 0; i < stories; i++) {
            String country = pick(COUNTRIES);
            own(parts, capitals ? country.toUpperCase(Locale.ROOT) : country);
            if (repeated) {
                own(parts, under);
            }
            prose(parts, pick(pool.alike().isEmpty() ? pool.hosts() : pool.alike()), 1 + random.nextInt(3));
        }
    }

    /** Divides a story into sections with headings. */
    private void inPieces(List<SyntheticParagraph> parts, SplicingArticle host, Supplier<String> heading) {
        if (!host.title().isEmpty()) {
            own(parts, host.title());
        }
        List<Integer> prose = host.prose(SplicingPool.PROSE_WORDS);
        int p = 0;
        while (p < Math.min(prose.size(), LONGEST)) {
            own(parts, heading.get());
            for (int left = 1 + random.nextInt(3); left > 0 && p < prose.size(); left--) {
                own(parts, host.paragraphs().get(prose.get(p++)));
            }
        }
        if (parts.isEmpty()) {
            story(parts, host, LONGEST);
        }
    }

    private void answers(List<SyntheticParagraph> parts, SplicingArticle host) {
        story(parts, host, 2);
        String[] marks = new String[][] {
                    {"Q: ", "A: "}, {"Question: ", "Answer: "}, {"", ""}, {"Q. ", "A. "}, {"", "A: "}
                }
                [random.nextInt(5)];
        List<Integer> prose = host.prose(SplicingPool.PROSE_WORDS);
        int questions = 3 + random.nextInt(6);
        for (int i = 0; i < questions; i++) {
            own(parts, marks[0] + pick(QUESTIONS));
            String answer = random.nextInt(3) == 0 || prose.isEmpty()
                    ? pick(SHORT_ANSWERS)
                    : host.paragraphs().get(prose.get(random.nextInt(prose.size())));
            own(parts, marks[1] + answer);
        }
    }

    private void liveBlog(List<SyntheticParagraph> parts) {
        own(parts, pick(pool.hosts()).title().isEmpty() ? "Live updates" : pick(COUNTRIES) + ": live updates");
        String time = pick(TIMES);
        int entries = 3 + random.nextInt(6);
        for (int i = 1; i <= entries; i++) {
            site(parts, time.replace("%d", Integer.toString(i + random.nextInt(2))));
            SplicingArticle story = pick(pool.hosts());
            if (!story.title().isEmpty()) {
                own(parts, story.title());
            }
            prose(parts, story, 1 + random.nextInt(2));
            if (random.nextInt(4) == 0) {
                site(parts, pick(SHARE));
            }
        }
    }

    /** Surrounds an article with the fields of a press database export. */
    private void export(List<SyntheticParagraph> parts, SplicingArticle host) {
        int words = 150 + random.nextInt(900);
        String title = host.title().isEmpty() ? pick(COUNTRIES) + " agrees to new talks" : host.title();
        boolean nexis = random.nextBoolean();
        if (nexis) {
            site(parts, (1 + random.nextInt(40)) + " of 50 DOCUMENTS");
        }
        site(parts, "The " + name(1) + pick(new String[] {" Times", " Post", " Herald", " Gazette"}));
        site(parts, date() + pick(new String[] {"", ", " + pick(DAYS), " " + pick(DAYS) + " Final Edition"}));
        own(parts, random.nextBoolean() ? title.toUpperCase(Locale.ROOT) : title);
        site(parts, (random.nextBoolean() ? "BYLINE: " : "By ") + name(2));
        if (random.nextBoolean()) {
            site(parts, "SECTION: NEWS; Pg. " + (1 + random.nextInt(30)));
        }
        site(parts, nexis ? "LENGTH: " + words + " words" : words + " words");
        prose(parts, host, LONGEST);
        if (random.nextBoolean()) {
            site(parts, "LOAD-DATE: " + date());
            site(parts, "LANGUAGE: ENGLISH");
            site(parts, "PUBLICATION-TYPE: Newspaper");
        }
        if (random.nextBoolean()) {
            site(parts, "Copyright 20" + (10 + random.nextInt(16)) + " " + name(1) + " Media");
        }
    }

    /** A story with a line for each sentence. */
    private void sentences(List<SyntheticParagraph> parts, SplicingArticle host) {
        for (int p : host.prose(SplicingPool.PROSE_WORDS)) {
            if (parts.size() < 2 * LONGEST) {
                Sentences.of(host.paragraphs().get(p)).forEach(sentence -> own(parts, sentence));
            }
        }
        if (parts.isEmpty()) {
            story(parts, host, LONGEST);
        }
    }

    /** Inserts prompts, boxes and teasers between the paragraphs. */
    private void insertSiteLines(List<SyntheticParagraph> parts) {
        int lines = random.nextInt(4);
        for (int i = 0; i < lines; i++) {
            int at = 1 + random.nextInt(parts.size());
            switch (random.nextInt(5)) {
                case 0 -> parts.add(at, SyntheticParagraph.spam(pick(APPEALS).replace("%s", pick(LETTER)), "promo"));
                case 1 -> parts.add(at, SyntheticParagraph.spam(pick(pool.titles()), SyntheticArticles.TEASER));
                default -> parts.add(at, SyntheticParagraph.spam(pick(siteLines), "furniture"));
            }
        }
        if (random.nextInt(8) == 0) {
            String line = pick(BOX_LINES);
            int boxes = 2 + random.nextInt(3);
            int at = 0;
            for (int i = 1; i <= boxes; i++) {
                at = Math.min(parts.size(), at + 1 + random.nextInt(4));
                parts.add(at, SyntheticParagraph.spam(String.format(Locale.ROOT, line, i, boxes), "furniture"));
            }
            if (random.nextBoolean()) {
                parts.add(Math.min(parts.size(), at + 1), SyntheticParagraph.spam("end of list", "furniture"));
            }
        }
    }

    /** Appends boilerplate to the story. */
    private void end(List<SyntheticParagraph> parts) {
        int lines = 1 + random.nextInt(6);
        for (int i = 0; i < lines; i++) {
            parts.add(
                    random.nextInt(3) == 0
                            ? SyntheticParagraph.spam(pick(pool.titles()), SyntheticArticles.TEASER)
                            : SyntheticParagraph.spam(pick(siteLines), "furniture"));
        }
    }

    /** Appends teasers, each with a title, a first sentence and sometimes a time or length. */
    private void otherStories(List<SyntheticParagraph> parts) {
        if (random.nextBoolean()) {
            parts.add(SyntheticParagraph.spam(pick(STORY_LISTS), SyntheticArticles.TEASER));
        }
        boolean alike = random.nextBoolean() || pool.others().isEmpty();
        boolean withProse = random.nextInt(3) > 0;
        int under = random.nextInt(4);
        for (int stories = 3 + random.nextInt(8); stories > 0; stories--) {
            SplicingArticle story = pick(alike ? pool.hosts() : pool.others());
            parts.add(SyntheticParagraph.spam(
                    story.title().isEmpty() ? pick(pool.titles()) : story.title(), SyntheticArticles.TEASER));
            List<Integer> prose = story.prose(SplicingPool.PROSE_WORDS);
            if (withProse && !prose.isEmpty()) {
                String first = story.paragraphs().get(prose.get(0));
                parts.add(SyntheticParagraph.spam(Sentences.of(first).get(0), SyntheticArticles.BLURB));
            }
            if (under == 0) {
                parts.add(SyntheticParagraph.spam(
                        pick(TIMES).replace("%d", Integer.toString(1 + random.nextInt(11))), "furniture"));
            } else if (under == 1) {
                parts.add(SyntheticParagraph.spam(
                        "Duration " + random.nextInt(20) + ":" + (10 + random.nextInt(50)), "furniture"));
            }
        }
    }

    private void prose(List<SyntheticParagraph> parts, SplicingArticle story, int most) {
        List<Integer> prose = story.prose(SplicingPool.PROSE_WORDS);
        for (int p : prose.subList(0, Math.min(most, prose.size()))) {
            own(parts, story.paragraphs().get(p));
        }
        if (prose.isEmpty()) {
            own(parts, "Talks will go on next week, the foreign ministry said.");
        }
    }

    /** Generates a name that appears in no text. */
    private String name(int words) {
        StringBuilder name = new StringBuilder();
        for (int w = 0; w < words; w++) {
            StringBuilder word = new StringBuilder();
            for (int s = 2 + random.nextInt(2); s > 0; s--) {
                word.append(pick(SYLLABLES));
            }
            word.append(pick(ENDS));
            word.setCharAt(0, Character.toUpperCase(word.charAt(0)));
            name.append(w == 0 ? "" : " ").append(word);
        }
        return name.toString();
    }

    private String date() {
        int day = 1 + random.nextInt(28);
        String month = pick(MONTHS);
        int year = 1990 + random.nextInt(37);
        return switch (random.nextInt(5)) {
            case 0 -> day + " " + month + " " + year;
            case 1 -> month + " " + day + ", " + year;
            case 2 -> month + " " + year;
            case 3 -> pick(DAYS) + ", " + day + " " + month;
            default -> month + " " + day;
        };
    }

    private static void own(List<SyntheticParagraph> parts, String text) {
        parts.add(new SyntheticParagraph(text, false, "layout", true));
    }

    private static void site(List<SyntheticParagraph> parts, String text) {
        parts.add(SyntheticParagraph.spam(text, "furniture"));
    }

    private static String[] words(String name) {
        return Phrases.list(name).toArray(String[]::new);
    }

    private String pick(String[] from) {
        return from[random.nextInt(from.length)];
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
