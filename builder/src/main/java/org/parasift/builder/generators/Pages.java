package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.segments.Scraper;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.features.internal.network.TextEncoder;

/** Generates pages with little or no story, so that the network empties a page only if it has none. */
final class Pages {
    /** The lists of {@link Phrases} that supply the lines of an error page. */
    private static final List<List<String>> ERROR_PAGES = List.of(
            List.of("error-titles"),
            List.of("error-lines"),
            List.of("error-titles", "error-lines"),
            List.of("error-titles", "server-errors"),
            List.of("error-titles", "error-lines", "server-errors", "server-errors"));

    private static final List<Scraper> PREVIEW_LAYOUTS =
            List.of(Scraper.TRUE_LINES, Scraper.ATTACHED, Scraper.MIXED_SPACES);

    private static final int MAX_LINES = 80;

    private Pages() {}

    /** Generates short error pages from a title, a message and the details that a server adds. */
    static List<GeneratedText> errors(int count, Draws draws) {
        return Stream.generate(() -> draws.pick(ERROR_PAGES).stream()
                        .map(list -> SyntheticParagraph.spam(draws.phrase(list), Kinds.ERROR))
                        .toList())
                .limit(count)
                .map(lines -> new GeneratedText(new LabelledText("", LanguageDetector.ENGLISH, lines)))
                .toList();
    }

    /** Replaces a story with what a scraper saves if it misses it: menus, notices, a consent dialog or a form. */
    static void withoutStory(Draft draft) {
        Draws draws = draft.draws;
        List<SyntheticParagraph> page = new ArrayList<>(draft.host.header());
        page.addAll(draft.host.footer());
        page.removeIf(line ->
                !line.sure() || line.kind().equals(Kinds.BLURB) || line.kind().equals(Kinds.REPEAT));
        boolean isConsent = draft.isEnglish() && draws.oneIn(3);
        for (int left = draws.between(2, 6); left > 0; left--) {
            if (isConsent) {
                page.add(SyntheticParagraph.spam(draws.phrase("consent")));
            } else {
                draft.notice().ifPresent(page::add);
            }
        }
        if (draft.isEnglish() && draws.oneIn(6)) {
            page.subList(draws.between(0, page.size()), page.size()).clear();
            page.addAll(countryField(draws));
        }
        if (!page.isEmpty()) {
            draft.lines.clear();
            page.stream().limit(MAX_LINES).forEach(draft.lines::add);
            draft.scraper = draws.oneIn(3) ? Scraper.ONE_SPACE : Scraper.TRUE_LINES;
        }
    }

    private static List<SyntheticParagraph> countryField(Draws draws) {
        String countries = Phrases.list("countries").stream()
                .sorted()
                .map(name -> name + (draws.oneIn(3) ? ", " + draws.phrase("Republic/Kingdom/State") + " of" : ""))
                .collect(Collectors.joining(draws.oneIn(3) ? "\n" : " "));
        return ("Country\n" + countries).lines().map(SyntheticParagraph::spam).toList();
    }

    /** Cuts the stories of web pages after a paragraph or two, which then weigh as much as the menus around them. */
    static List<GeneratedText> paywalls(Pools pools, int count, Draws draws) {
        List<LabelledText> pages = pools.sources.webPages();
        return Stream.generate(() -> new GeneratedText(cut(draws.pick(pages), draws.between(1, 2))))
                .limit(pages.isEmpty() ? 0 : count)
                .toList();
    }

    /** Ends such stories with an ellipsis, which makes them resemble the summary of another story, and merges some lines. */
    static List<GeneratedText> previews(Pools pools, int count, Draws draws) {
        return paywalls(pools, count, draws).stream()
                .map(page -> new GeneratedText(withEllipsis(page.text(), draws)).with(draws.pick(PREVIEW_LAYOUTS)))
                .toList();
    }

    private static LabelledText withEllipsis(LabelledText page, Draws draws) {
        List<SyntheticParagraph> lines = new ArrayList<>(page.lines());
        int last = lines.size() - page.footer().size() - 1;
        if (last >= 0) {
            lines.set(last, lines.get(last).withText(lines.get(last).text() + draws.phrase("../.../ …")));
        }
        return new LabelledText(page.site(), page.language(), lines, page.weights());
    }

    private static LabelledText cut(LabelledText page, int paragraphs) {
        List<SyntheticParagraph> lines = new ArrayList<>();
        int left = paragraphs;
        for (SyntheticParagraph line :
                page.lines().subList(0, page.lines().size() - page.footer().size())) {
            if (left > 0) {
                lines.add(line);
                left -= line.sure() && !line.spam() && line.text().length() >= TextEncoder.PROSE ? 1 : 0;
            }
        }
        lines.addAll(page.footer());
        List<Double> weights =
                lines.stream().map(line -> line.spam() ? 0.15 : 3.0).toList();
        return new LabelledText(page.site(), page.language(), lines, weights);
    }
}
