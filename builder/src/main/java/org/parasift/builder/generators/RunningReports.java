package org.parasift.builder.generators;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;

/** Contrasts the times above the entries of a report, which are story, with those of a page and of its teasers. */
final class RunningReports {
    /** Matches a short line with a day and a year, in either order. */
    private static final Pattern DATE =
            Pattern.compile("(?=.{8,60}$).*(?U:\\b)\\d\\d?(?U:\\b).*20\\d\\d.*|20\\d\\d\\D\\d.{3,30}");

    private RunningReports() {}

    static List<GeneratedText> generate(Pools pools, int count, Draws draws) {
        ByLanguage<Pools.Line> dates = new ByLanguage<>(
                Stream.concat(pools.sources.labelled().stream(), pools.sources.webPages().stream())
                        .flatMap(RunningReports::firstDate),
                Pools.Line::language);
        return Generator.editing(draft -> edit(draft, dates.in(draft.language())))
                .generate(pools, count, draws);
    }

    private static Stream<Pools.Line> firstDate(LabelledText text) {
        return text.lines().stream()
                .filter(line ->
                        line.spam() && line.sure() && DATE.matcher(line.text()).matches())
                .limit(1)
                .map(line -> new Pools.Line(text.language(), line));
    }

    private static void edit(Draft draft, List<Pools.Line> dates) {
        switch (draft.draws.between(1, 12)) {
            case 1 -> Genres.liveBlog(draft, "report-times", SyntheticParagraph::own);
            case 2, 3 -> addEntries(draft, draft.isEnglish() ? "report-times" : "numeric-times");
            case 4 -> addEntries(draft, draft.isEnglish() && draft.draws.oneIn(2) ? "day" : "numeric-days");
            case 5 -> addDatedTeasers(draft);
            default -> addPublicationTime(draft, dates);
        }
    }

    /** Divides a story into entries without headings, as in a wire report or a timeline. */
    private static void addEntries(Draft draft, String times) {
        Draws draws = draft.draws;
        draft.shorten(draws.between(5, 14));
        String time = draws.pick(Phrases.list(times));
        boolean hasRules = draws.oneIn(4);
        int longest = Math.max(1, draft.lines.size() / 3);
        for (int at = draft.lines.size() - draws.between(1, longest); at > 0; at -= draws.between(1, longest)) {
            draft.lines.add(at, SyntheticParagraph.own(Phrases.fill(time, draws.random())));
            if (hasRules) {
                draft.lines.add(at, SyntheticParagraph.spam("___"));
            }
        }
        if (Prose.ends(draft.lines.getFirst().text()) && draws.oneIn(2)) {
            draft.lines.add(0, SyntheticParagraph.own(Phrases.fill(time, draws.random())));
        }
        draft.sometimesSurround();
    }

    private static void addPublicationTime(Draft draft, List<Pools.Line> dates) {
        Draws draws = draft.draws;
        draft.shorten(draws.between(4, 8));
        String list =
                draft.isEnglish() ? draws.pick(List.of("page-times", "entry-times", "report-times")) : "numeric-times";
        int at = draws.pick(List.of(0, 1, 1, 1, draft.lines.size()));
        String time = dates.isEmpty() || draws.oneIn(3)
                ? draws.phrase(list)
                : draws.pick(dates).paragraph().text();
        draft.lines.add(at, SyntheticParagraph.spam(time));
        if (draws.oneIn(4)) {
            draft.lines.add(at, SyntheticParagraph.spam(draws.phrase(list)));
        }
    }

    private static void addDatedTeasers(Draft draft) {
        Draws draws = draft.draws;
        List<Story> others = draft.pools.stories.in(draft.language());
        String time = draws.pick(Phrases.list(draft.isEnglish() && !draws.oneIn(3) ? "entry-times" : "numeric-times"));
        int linesBelow = draws.between(0, 1);
        for (int left = others.isEmpty() ? 0 : draws.between(3, 6); left > 0; left--) {
            draft.lines.add(SyntheticParagraph.spam(draws.pick(others).title(), Kinds.TEASER));
            draft.lines.add(
                    draft.lines.size() - linesBelow, SyntheticParagraph.spam(Phrases.fill(time, draws.random())));
        }
    }
}
