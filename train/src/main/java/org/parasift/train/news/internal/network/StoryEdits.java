package org.parasift.train.news.internal.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.Phrases;
import org.parasift.train.news.internal.examples.SyntheticParagraph;
import org.parasift.train.news.internal.network.NetworkData.Story;

/**
 * Generates texts in any language from real stories: with parts of other stories, with another site's boilerplate,
 * without boilerplate, or without the story. Deterministic.
 */
final class StoryEdits {
    private static final int MIN_STORY_LINES = 4;
    private static final int MAX_STORY_LINES = 60;
    private static final int USES_PER_STORY = 12;
    private static final int MIN_REPEAT = 90;

    /** Shorter boilerplate, such as a menu item, could be a sub-heading without its context. */
    private static final int MIN_NOTICE = 25;

    private static final List<String> OFFICIAL_NAMES = List.of(", Republic of", ", Kingdom of", ", State of");
    private static final Set<String> NOTICE_KINDS = Set.of(Kinds.PROMO, Kinds.FURNITURE);

    private static final Pattern AUTHOR =
            Pattern.compile("(?<=^By |[a-z] by )\\p{Lu}\\p{Ll}+(?:[ -]\\p{Lu}\\p{Ll}+){1,2}");

    /** Inserted text counts this much more than the copied lines around it. */
    private static final double INSERTED_WEIGHT = 2;

    private enum Edit {
        LEAD(7),
        HEADLINES(4),
        APPENDED_ARTICLE(1),
        /** Other articles, each with a header like that of the story. */
        NEXT_ARTICLES(2),
        LIVE_BLOG(1),
        ONLY_NOTICES(1),
        NOTICE(6),
        NAMES(1),
        REPEAT(1),
        SUBHEADINGS(4),
        SHORT_LINES(2),
        EXCERPT(1),
        WITHOUT_STORY(1),
        /** The story alone shows that the edits make the difference, and not the lack of other boilerplate. */
        NONE(4);

        final int frequency;

        Edit(int frequency) {
            this.frequency = frequency;
        }
    }

    private final SplittableRandom random;
    private final ShortLines shortLines;
    private final List<String> authors;
    private final List<Edit> edits = new ArrayList<>();
    private final Map<String, List<LabelledText>> hosts;
    private final Map<String, List<SyntheticParagraph>> notices = new TreeMap<>();
    private final Map<String, OtherStories> others = new TreeMap<>();

    /**
     * Prepares the generator.
     *
     * @param hosts the texts to edit
     * @param boilerplate texts whose spam shows how each language points to other stories
     */
    StoryEdits(List<LabelledText> hosts, List<Story> stories, List<LabelledText> boilerplate, long seed) {
        this.random = new SplittableRandom(seed);
        this.shortLines = new ShortLines(random);
        this.hosts = byLanguage(
                hosts.stream()
                        .filter(text -> text.story().size() >= MIN_STORY_LINES)
                        .toList(),
                LabelledText::language);
        Map<String, List<LabelledText>> pointers = byLanguage(boilerplate, LabelledText::language);
        byLanguage(stories, Story::language)
                .forEach((language, own) -> others.put(
                        language, new OtherStories(own, pointers.getOrDefault(language, List.of()), random)));
        pointers.forEach((language, own) -> notices.put(
                language,
                own.stream()
                        .flatMap(text -> text.lines().stream())
                        .filter(line -> line.spam() && line.sure() && NOTICE_KINDS.contains(line.kind()))
                        .filter(line -> line.text().length() >= MIN_NOTICE)
                        .distinct()
                        .toList()));
        authors = hosts.stream()
                .flatMap(text -> text.lines().stream())
                .filter(line -> line.kind().equals(Kinds.BYLINE))
                .flatMap(line -> AUTHOR.matcher(line.text()).results().map(MatchResult::group))
                .distinct()
                .toList();
        for (Edit edit : Edit.values()) {
            for (int i = 0; i < edit.frequency; i++) {
                edits.add(edit);
            }
        }
    }

    private static <T> Map<String, List<T>> byLanguage(List<T> items, Function<T, String> language) {
        return items.stream().collect(Collectors.groupingBy(language, TreeMap::new, Collectors.toList()));
    }

    /** Generates about {@code count} texts. Each language gets a number in proportion to the square root of its stories. */
    List<LabelledText> make(int count, boolean english) {
        List<List<LabelledText>> groups = hosts.entrySet().stream()
                .filter(group -> group.getKey().equals("en") == english)
                .map(Map.Entry::getValue)
                .toList();
        double total = groups.stream().mapToDouble(own -> Math.sqrt(own.size())).sum();
        List<LabelledText> texts = new ArrayList<>();
        for (List<LabelledText> own : groups) {
            long number =
                    Math.min((long) USES_PER_STORY * own.size(), Math.round(count * Math.sqrt(own.size()) / total));
            for (int i = 0; i < number; i++) {
                texts.add(edit(pick(own), pick(own)));
            }
        }
        return texts;
    }

    /** Edits a story, given another text in its language whose boilerplate it may borrow. */
    private LabelledText edit(LabelledText host, LabelledText site) {
        List<SyntheticParagraph> lines = beginning(host);
        OtherStories other = others.get(host.language());
        Edit edit = pick(edits);
        if (edit == Edit.EXCERPT || edit == Edit.WITHOUT_STORY) {
            return host.with(edit == Edit.EXCERPT ? excerpt(host) : withoutStory(host, site));
        }
        if (edit == Edit.ONLY_NOTICES) {
            return host.with(onlyNotices(host));
        }
        if (edit == Edit.NEXT_ARTICLES && other != null && !other.isEmpty()) {
            List<List<SyntheticParagraph>> articles = Stream.generate(() -> other.article(host.site()))
                    .limit(1 + random.nextInt(4))
                    .toList();
            return host.with(new Sections(random).appended(lines, articles));
        }
        if (edit == Edit.LIVE_BLOG) {
            shortLines.addSubheadings(lines);
            return host.with(new Sections(random).liveBlog(lines));
        }
        if (edit == Edit.NAMES) {
            addNames(lines);
        } else if (edit == Edit.NOTICE) {
            addNotice(host.language(), lines);
        } else if (edit == Edit.REPEAT) {
            addRepeat(lines);
        } else if (edit == Edit.SUBHEADINGS) {
            shortLines.addSubheadings(lines);
        } else if (edit == Edit.SHORT_LINES) {
            shortLines.addList(lines);
        } else if (other != null && !other.isEmpty()) {
            insertOtherStory(edit, host, other, lines);
        }
        boolean isSurrounded = random.nextInt(3) == 0;
        List<SyntheticParagraph> header = isSurrounded ? site.header() : List.of();
        List<SyntheticParagraph> all = new ArrayList<>(header.subList(Math.max(0, header.size() - 15), header.size()));
        List<Double> weights = new ArrayList<>(Collections.nCopies(all.size(), 1.0));
        for (SyntheticParagraph line : lines) {
            all.add(line);
            weights.add(line.spam() && edit != Edit.APPENDED_ARTICLE ? INSERTED_WEIGHT : 1);
        }
        site.footer().stream().limit(isSurrounded ? 20 : 0).forEach(line -> {
            all.add(line);
            weights.add(1.0);
        });
        return new LabelledText(host.site(), host.language(), all, weights);
    }

    /** Returns the story, or its start. Lines without a label stay, as context. */
    private List<SyntheticParagraph> beginning(LabelledText host) {
        int length = random.nextInt(3) == 0 ? MAX_STORY_LINES : MIN_STORY_LINES + 2 + random.nextInt(16);
        return new ArrayList<>(
                host.lines().stream().filter(line -> !line.spam()).limit(length).toList());
    }

    private void insertOtherStory(Edit edit, LabelledText host, OtherStories other, List<SyntheticParagraph> lines) {
        switch (edit) {
            case LEAD -> lines.addAll(random.nextInt(3, lines.size() + 1), other.lead(host.site()));
            case HEADLINES ->
                lines.addAll(random.nextBoolean() ? lines.size() : random.nextInt(2, lines.size()), other.headlines());
            case APPENDED_ARTICLE -> {
                // Without boilerplate in between, the second article could be a section of the first, or the real
                // story.
                List<SyntheticParagraph> footer = host.footer().stream()
                        .filter(SyntheticParagraph::spam)
                        .limit(8)
                        .toList();
                lines.addAll(footer);
                lines.addAll(footer.size() < 2 ? List.of() : other.article(host.site()));
            }
            default -> {
                // no other story
            }
        }
    }

    /** Adds one prompt or notice, usually at the end, where no other boilerplate gives it away. */
    private void addNotice(String language, List<SyntheticParagraph> lines) {
        List<SyntheticParagraph> own = notices.getOrDefault(language, List.of());
        if (!own.isEmpty()) {
            lines.add(random.nextInt(4) == 0 ? random.nextInt(1, lines.size()) : lines.size(), pick(own));
        }
    }

    /** Adds the names of the authors without "By", near the start or at the end. */
    private void addNames(List<SyntheticParagraph> lines) {
        String bullet = pick(List.of("", "", "", "• ", "- ", "— "));
        int at = random.nextInt(3) == 0 ? random.nextInt(2) : lines.size();
        for (int left = pick(List.of(1, 1, 2, 3)); left > 0; left--) {
            String name = authors.isEmpty() ? Phrases.draw("people", random) : pick(authors);
            lines.add(at, SyntheticParagraph.spam(bullet + name, Kinds.BYLINE));
        }
    }

    /** Repeats a paragraph later in the story, as a pull-quote does. A short line could be a refrain or an answer. */
    private void addRepeat(List<SyntheticParagraph> lines) {
        int original = random.nextInt(lines.size());
        if (lines.get(original).text().length() >= MIN_REPEAT) {
            int at = random.nextBoolean() ? lines.size() : random.nextInt(original + 1, lines.size() + 1);
            lines.add(at, SyntheticParagraph.spam(lines.get(original).text(), Kinds.REPEAT));
        }
    }

    /** Returns up to three lines from the start of a story, or from anywhere in it. */
    private List<SyntheticParagraph> excerpt(LabelledText host) {
        List<SyntheticParagraph> story = host.story();
        int start = random.nextBoolean() ? 0 : random.nextInt(story.size() - 2);
        return story.subList(start, start + 1 + random.nextInt(3));
    }

    /** Returns a page of long notices, such as a consent dialog, or a form whose countries are on one line. */
    private List<SyntheticParagraph> onlyNotices(LabelledText host) {
        boolean isEnglish = host.language().equals("en");
        List<SyntheticParagraph> lines = new ArrayList<>();
        if (isEnglish && random.nextInt(5) == 0) {
            String countries = Phrases.list("countries").stream()
                    .sorted()
                    .map(name -> name + (random.nextInt(3) == 0 ? pick(OFFICIAL_NAMES) : ""))
                    .collect(Collectors.joining(" "));
            return List.of(SyntheticParagraph.spam("Country"), SyntheticParagraph.spam(countries));
        }
        List<SyntheticParagraph> own = notices.getOrDefault(host.language(), List.of());
        boolean isConsent = isEnglish && random.nextBoolean();
        for (int left = 2 + random.nextInt(6); left > 0 && !own.isEmpty(); left--) {
            lines.add(
                    isConsent ? SyntheticParagraph.spam(Phrases.draw("consent", random), Kinds.FURNITURE) : pick(own));
        }
        return lines.isEmpty() ? excerpt(host) : lines;
    }

    /** Returns what a scraper saves if it misses the story. In English, that may include a form's list of countries. */
    private List<SyntheticParagraph> withoutStory(LabelledText host, LabelledText site) {
        List<SyntheticParagraph> lines = new ArrayList<>(host.header());
        lines.addAll(host.footer());
        lines.addAll(site.footer());
        lines.removeIf(line ->
                !line.sure() || line.kind().equals(Kinds.BLURB) || line.kind().equals(Kinds.REPEAT));
        if (lines.size() < MIN_STORY_LINES) {
            return excerpt(host);
        }
        if (host.language().equals("en") && random.nextInt(8) == 0) {
            lines.addAll(
                    random.nextInt(lines.size()),
                    Phrases.list("countries").stream()
                            .sorted()
                            .map(SyntheticParagraph::spam)
                            .toList());
        }
        return lines.subList(0, Math.min(lines.size(), 2 * MAX_STORY_LINES));
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
