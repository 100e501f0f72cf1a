package org.parasift.builder.generators;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** Heads the sections of an English round-up or story with short names. Such names in a row are a menu. */
final class Sections {
    private static final List<String> FRAMES = List.of("%s", "%s", "%s", "%s", "%s", "%s:", "## %s", "**%s**");
    private static final int MAX_WORDS = 6;

    private Sections() {}

    static List<GeneratedText> generate(Pools pools, int count, Draws draws) {
        List<String> headings = pools.hosts.in(LanguageDetector.ENGLISH).stream()
                .flatMap(text -> text.story().stream())
                .filter(line -> line.kind().equals("subhead") && Prose.words(line.text()) <= MAX_WORDS)
                .map(SyntheticParagraph::text)
                .filter(text -> Character.isLetter(text.charAt(0)) && !text.endsWith(":"))
                .distinct()
                .toList();
        return Generator.editingEnglish(draft -> {
                    if (draws.oneIn(6)) {
                        addMenu(draft);
                    } else {
                        addSections(headings, draft);
                    }
                })
                .generate(pools, count, draws);
    }

    private static void addMenu(Draft draft) {
        Draws draws = draft.draws;
        boolean isUpperCase = draws.oneIn(6);
        List<SyntheticParagraph> menu = Stream.generate(() -> draws.phrase("sections"))
                .limit(draws.between(4, 9))
                .distinct()
                .map(name -> SyntheticParagraph.spam(isUpperCase ? name.toUpperCase(Locale.ROOT) : name))
                .toList();
        draft.lines.addAll(draws.oneIn(2) ? 0 : draft.lines.size(), menu);
    }

    private static void addSections(List<String> headings, Draft draft) {
        Draws draws = draft.draws;
        String frame = draws.pick(FRAMES);
        boolean isUpperCase = draws.oneIn(3);
        boolean hasRealHeadings = !headings.isEmpty() && draws.oneIn(3);
        draft.shorten(draws.pick(List.of(1, 1, 2, 3)));
        List<Story> stories = draft.pools.stories.in(draft.language());
        int size = draws.between(3, 6);
        // Below a lone headline, the items are a round-up of unrelated events.
        List<Story> items = draft.lines.size() > 1 || stories.isEmpty()
                ? draft.pools.related.of(draft.host, size)
                : Stream.generate(() -> draws.pick(stories)).limit(size).toList();
        for (Story item : items) {
            String name =
                    hasRealHeadings ? draws.pick(headings) : draws.phrase(draws.oneIn(4) ? "regions" : "sections");
            draft.addStory(frame.replace("%s", isUpperCase ? name.toUpperCase(Locale.ROOT) : name));
            item.lines().stream()
                    .limit(draws.between(1, 2))
                    .forEach(line -> draft.addStory(draws.oneIn(2) ? Draft.firstSentence(line) : line));
        }
        if (draws.oneIn(2)) {
            draft.notice().ifPresent(line -> draft.lines.add(draft.anyPosition(), line));
        }
        draft.sometimesSurround();
    }
}
