package org.parasift.builder.generators;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.builder.data.WrittenLine;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.train.internal.settings.Settings;

/** Indexes the {@link Sources} by language. Immutable and thread-safe. */
final class Pools {
    static final int MIN_STORY_LINES = 4;

    /** A line that appears in this many unlabelled articles is probably boilerplate. */
    private static final int RECURRING = 3;

    private static final int MAX_PARAGRAPH = 700;

    private static final Set<String> NOTICE_KINDS = Set.of(Kinds.PROMO, Kinds.FURNITURE, Kinds.BYLINE);
    private static final int MAX_NOTICE = 400;

    /** Shorter furniture outside the story is mostly a menu item, which could be a sub-heading inside it. */
    private static final int MIN_FURNITURE = 25;

    private static final int NOTICES_PER_SITE = 60;

    /** Matches the words before a headline, such as {@code Lire aussi :}. */
    private static final Pattern POINTER = Pattern.compile("^[^\\d:：.]{4,24}?(?=\\s?[:：]\\s?\\D{15})");

    private static final Pattern AUTHOR =
            Pattern.compile("(?<=^By |[a-z] by )\\p{Lu}\\p{Ll}+(?:[ -]\\p{Lu}\\p{Ll}+){1,2}");

    /** A line in a language. */
    record Line(String language, SyntheticParagraph paragraph) {}

    final Sources sources;
    final Settings settings;

    /** The texts to edit. */
    final ByLanguage<LabelledText> hosts;

    /** The unlabelled articles that have a headline, reduced to their prose. */
    final ByLanguage<Story> stories;

    final RelatedStories related;
    final ByLanguage<Line> notices;
    final ByLanguage<Line> written;
    final ByLanguage<Line> pointers;
    final List<String> authors;

    private final Map<String, String> titleByFirstLine = new HashMap<>();
    private final Map<String, Integer> occurrences = new HashMap<>();

    Pools(Sources sources, Settings settings) {
        this.sources = sources;
        this.settings = settings;
        for (Story story : sources.stories()) {
            story.lines().forEach(line -> occurrences.merge(line, 1, Integer::sum));
            story.lines().stream().limit(1).forEach(first -> titleByFirstLine.put(first, story.title()));
        }
        Stream<LabelledText> unlabelled = sources.stories().stream()
                .filter(story -> !story.language().equals(LanguageDetector.ENGLISH))
                .map(this::withProseAsStory);
        hosts = new ByLanguage<>(
                Stream.concat(sources.labelled().stream(), unlabelled)
                        .filter(text -> text.story().size() >= MIN_STORY_LINES),
                LabelledText::language);
        List<Story> titled = sources.stories().stream()
                .map(this::onlyProse)
                .filter(story -> !story.title().isEmpty() && !story.lines().isEmpty())
                .toList();
        stories = new ByLanguage<>(titled.stream(), Story::language);
        related = new RelatedStories(titled);
        notices = new ByLanguage<>(noticesIn(sources.labelled()).stream(), Line::language);
        written = new ByLanguage<>(sources.written().stream().map(Pools::line), Line::language);
        pointers = new ByLanguage<>(written.all().flatMap(Pools::pointer), Line::language);
        authors = sources.labelled().stream()
                .flatMap(text -> text.lines().stream())
                .filter(line -> line.kind().equals(Kinds.BYLINE))
                .flatMap(line -> AUTHOR.matcher(line.text()).results().map(MatchResult::group))
                .distinct()
                .toList();
    }

    /** Returns the headline of a host, or an empty string if it is unknown. */
    String title(LabelledText host) {
        String first = host.lines().getFirst().text();
        return occurrences.getOrDefault(first, 0) < RECURRING ? titleByFirstLine.getOrDefault(first, "") : "";
    }

    /** Returns the distinct notices of some texts that would be boilerplate in any position. */
    static List<Line> noticesIn(List<LabelledText> texts) {
        Set<Line> notices = new LinkedHashSet<>();
        Map<String, Integer> perSite = new HashMap<>();
        for (LabelledText text : texts) {
            int storyStart = text.header().size();
            int storyEnd = text.lines().size() - text.footer().size();
            for (int i = 0; i < text.lines().size(); i++) {
                Line line = new Line(text.language(), text.lines().get(i));
                if (isNotice(line.paragraph(), i >= storyStart && i < storyEnd)
                        && !notices.contains(line)
                        && perSite.merge(text.site(), 1, Integer::sum) <= NOTICES_PER_SITE) {
                    notices.add(line);
                }
            }
        }
        return List.copyOf(notices);
    }

    private static boolean isNotice(SyntheticParagraph line, boolean isInsideStory) {
        int length = line.text().length();
        boolean isClear = (isInsideStory && line.kind().equals(Kinds.FURNITURE))
                || length >= MIN_FURNITURE
                || line.kind().equals(Kinds.PROMO);
        return line.spam() && line.sure() && NOTICE_KINDS.contains(line.kind()) && length <= MAX_NOTICE && isClear;
    }

    /** A caption may end with a credit, which is not story once the line is divided. */
    private static Line line(WrittenLine line) {
        SyntheticParagraph mixed = new SyntheticParagraph(line.text(), false, Kinds.MIXED, true);
        return new Line(line.language(), line.kind() == WrittenLine.Kind.CAPTION ? mixed : line.paragraph());
    }

    /** Labels the prose of an article as story. Its other lines are only context. */
    LabelledText withProseAsStory(Story story) {
        List<SyntheticParagraph> lines = story.lines().stream()
                .map(line -> new SyntheticParagraph(line, false, "", isOwnProse(line, story)))
                .toList();
        return new LabelledText(story.site(), story.language(), lines);
    }

    private Story onlyProse(Story story) {
        List<String> prose = story.lines().stream()
                .filter(line -> isOwnProse(line, story))
                .filter(line -> line.length() <= MAX_PARAGRAPH && !line.contains(story.title()))
                .toList();
        return new Story(story.id(), story.site(), story.language(), story.title(), prose);
    }

    /** Almost all prose is story, unless it recurs or ends the article. */
    private boolean isOwnProse(String line, Story story) {
        return story.isProse(line)
                && occurrences.getOrDefault(line, 0) < RECURRING
                && !line.equals(story.lines().getLast());
    }

    private static Stream<Line> pointer(Line line) {
        return POINTER.matcher(line.paragraph.text())
                .results()
                .map(MatchResult::group)
                .filter(words -> line.paragraph.kind().equals(Kinds.TEASER) && Prose.words(words) <= 4)
                .map(words -> new Line(line.language, line.paragraph.withText(words)));
    }
}
