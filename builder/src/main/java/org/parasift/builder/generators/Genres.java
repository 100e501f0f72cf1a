package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.segments.Scraper;

/** Rewrites stories in genres whose text resembles teasers or appended articles, so that the network keeps it. */
final class Genres {
    /** Sites and authors decorate any line with these, so they say little about it. */
    private static final List<String> SYMBOLS = List.of(
            "👉", "📩", "🔴", "⚡", "⚡️", "▶", "✅", "🔔", "❗", "❗️", "🌍", "★", "📝", "📌", "🔻", "▪️", "🔹", "💥", "⚠️",
            "🇺🇳", "🇪🇺");

    private static final List<String> BULLETS = List.of("", "", "• ", "- ", "– ", "— ", "* ", "▪️", "🔹 ");

    /** The lines at each end of a transcript, which may be a date or a sign-off. */
    private static final int TRANSCRIPT_MARGIN = 3;

    private Genres() {}

    /**
     * Continues a story with entries from other articles on its topic, each with a time and often a heading.
     *
     * @param englishTimes the list of {@link Phrases} with the English formats of a time
     * @param timeLabel labels the time of an entry
     */
    static void liveBlog(Draft draft, String englishTimes, Function<String, SyntheticParagraph> timeLabel) {
        Draws draws = draft.draws;
        String time = draws.pick(Phrases.list(draft.isEnglish() && !draws.oneIn(4) ? englishTimes : "numeric-times"));
        String ending = draft.isEnglish() && draws.oneIn(2) ? draws.pick(Phrases.list("entry-endings")) : "";
        boolean hasAuthors = draws.oneIn(5);
        boolean timeIsFirst = !draws.oneIn(3);
        int headingInterval = draws.pick(List.of(1, 1, 2, 100));
        List<Story> entries = new ArrayList<>(draft.pools.related.of(draft.host, draws.pick(List.of(12, 40, 200))));
        draft.shorten(draws.between(1, 6));
        // The time beside the headline is that of publication.
        draft.lines.add(timeIsFirst ? 0 : 1, SyntheticParagraph.spam(Phrases.fill(time, draws.random())));
        for (int left = Math.min(entries.size(), draws.between(3, 12)); left > 0; left--) {
            Story entry = entries.remove(draws.between(0, entries.size() - 1));
            if (!ending.isEmpty() && !draws.oneIn(4)) {
                draft.lines.add(SyntheticParagraph.spam(Phrases.fill(ending, draws.random())));
            }
            int start = draft.lines.size();
            if (draws.oneIn(headingInterval)) {
                draft.addStory(entry.title());
            }
            draft.lines.add(
                    timeIsFirst ? start : draft.lines.size(), timeLabel.apply(Phrases.fill(time, draws.random())));
            if (hasAuthors) {
                draft.lines.add(SyntheticParagraph.spam(draws.phrase("people"), Kinds.BYLINE));
            }
            entry.lines().stream()
                    .limit(draws.between(1, 4))
                    .forEach(line -> draft.addStory(draws.oneIn(3) ? Draft.firstSentence(line) : line));
        }
        draft.sometimesSurround();
    }

    /** Makes a timeline, whose dates are story. */
    static void timeline(Draft draft) {
        Draws draws = draft.draws;
        String date = draft.isEnglish() ? draws.pick(Phrases.list("day")) : "{19/20}{1/2}{digits}";
        List<Story> events = draft.pools.related.of(draft.host, draws.between(3, 8));
        draft.shorten(draws.between(1, 2));
        for (Story event : events) {
            draft.addStory(Phrases.fill(date, draws.random()));
            draft.addStory(
                    draws.oneIn(3)
                            ? event.title() + "."
                            : Draft.firstSentence(event.lines().getFirst()));
        }
        if (draws.oneIn(3)) {
            draft.notice().ifPresent(draft.lines::add);
        }
    }

    /** Makes a record of one headline, flash or brief, which a prompt may follow. */
    static void shortItem(Draft draft) {
        Draws draws = draft.draws;
        List<Story> stories = draft.pools.stories.in(draft.language());
        draft.shorten(draws.between(1, 3));
        if (!stories.isEmpty() && draws.oneIn(2)) {
            Story story = draws.pick(stories);
            String title = draft.isEnglish() && draws.oneIn(10) ? draws.phrase("news-of-errors") : story.title();
            String frame = draws.oneIn(2) ? "%s" : draws.phrase("flashes");
            draft.lines.clear();
            draft.addStory(frame.replace("%s", draws.oneIn(6) ? title.toUpperCase(Locale.ROOT) : title));
            if (draws.oneIn(3)) {
                draft.addStory(Draft.firstSentence(story.lines().getFirst()));
                draft.scraper = draws.oneIn(2) ? Scraper.ONE_SPACE : Scraper.TRUE_LINES;
            }
        } else if (!draws.oneIn(3)) {
            List<SyntheticParagraph> written = draft.pools.written.in(draft.language()).stream()
                    .map(Pools.Line::paragraph)
                    .filter(line -> !line.spam() && Prose.ends(line.text()))
                    .toList();
            SyntheticParagraph any = draws.pick(written.isEmpty() || draws.oneIn(2) ? draft.host.story() : written);
            draft.lines.clear();
            draft.addStory(Draft.firstSentence(any.text()));
        }
        if (draws.oneIn(5)) {
            draft.notice().ifPresent(draft.lines::add);
        }
    }

    /** Makes a post of a messaging channel: a short headline between emoji, a few paragraphs, and a signature. */
    static void post(Draft draft) {
        Draws draws = draft.draws;
        draft.shorten(draws.between(1, 7));
        draft.lines.replaceAll(line -> draws.oneIn(3) ? line.withText(draws.pick(SYMBOLS) + line.text()) : line);
        // Such a headline is often a quip, which shares no word with the post.
        for (int left = draws.oneIn(3) ? 2 : 1; left > 0; left--) {
            LabelledText source = draws.oneIn(2) ? draft.host : draws.pick(draft.pools.hosts.in(draft.language()));
            String words = ShortLines.excerpt(draws.pick(source.story()).text(), draws.between(2, 7), draws);
            draft.lines.add(0, SyntheticParagraph.own(left == 1 ? decorated(words, draws) : words));
        }
        if (draws.oneIn(2)) {
            String tag = "#" + ShortLines.excerpt(draws.pick(draft.lines).text(), 1, draws);
            draft.lines.add(new SyntheticParagraph(tag, false, "", false));
            draft.lines.add(new SyntheticParagraph(draws.phrase("handles"), false, "", false));
        }
        if (draws.oneIn(2)) {
            draft.notice().ifPresent(line -> draft.lines.add(line.withText(decorated(line.text(), draws))));
        }
    }

    /** Makes a text that is only a heading and short items on different events. */
    static void roundUp(Draft draft) {
        Draws draws = draft.draws;
        List<Story> stories = draft.pools.stories.in(draft.language());
        if (stories.isEmpty()) {
            return;
        }
        String heading = draft.isEnglish() && !draws.oneIn(3)
                ? draws.phrase("round-ups")
                : ShortLines.excerpt(draws.pick(draft.lines).text(), draws.between(2, 7), draws);
        boolean hasHeadlines = draws.oneIn(3);
        boolean hasSources = draws.oneIn(3);
        boolean hasSubheadings = !hasHeadlines && draws.oneIn(4);
        String bullet = hasSubheadings ? "" : draws.pick(BULLETS);
        draft.lines.clear();
        draft.addStory(heading + (hasHeadlines || draws.oneIn(2) ? ":" : ""));
        for (int left = draws.between(3, 8); left > 0; left--) {
            Story story = draws.pick(stories);
            if (hasSubheadings) {
                draft.addStory(story.title());
            }
            String item = hasHeadlines
                    ? story.title()
                    : Draft.firstSentence(story.lines().getFirst());
            draft.addStory(bullet + item + (hasSources ? draws.phrase("item-sources") : ""));
        }
    }

    /** Sets a story as in a wire archive or a scan: in narrow lines, and often in capitals. */
    static void archived(Draft draft) {
        draft.shorten(draft.draws.between(1, 8));
        if (draft.draws.oneIn(2)) {
            draft.lines.replaceAll(line -> line.withText(line.text().toUpperCase(Locale.ROOT)));
        }
        draft.scraper = Scraper.WRAPPED;
    }

    /** Joins transcripts into texts of up to thousands of lines, whose topic changes as in a communiqué. */
    static List<GeneratedText> transcripts(Pools pools, int count, Draws draws) {
        List<GeneratedText> texts = new ArrayList<>();
        List<SyntheticParagraph> lines = new ArrayList<>();
        while (texts.size() < count && !pools.sources.transcripts().isEmpty()) {
            Story transcript = draws.pick(pools.sources.transcripts());
            transcript
                    .lines()
                    .subList(TRANSCRIPT_MARGIN, transcript.lines().size() - TRANSCRIPT_MARGIN)
                    .forEach(line -> lines.add(SyntheticParagraph.own(line)));
            if (draws.oneIn(lines.size() < 100 ? 2 : 6)) {
                Scraper scraper = draws.pick(List.of(Scraper.TRUE_LINES, Scraper.ONE_SPACE, Scraper.WRAPPED));
                texts.add(new GeneratedText(new LabelledText("", transcript.language(), lines)).with(scraper));
                lines.clear();
            }
        }
        return texts;
    }

    /** Puts emoji before a text, after it, or both. */
    static String decorated(String text, Draws draws) {
        String symbols = draws.pick(SYMBOLS).repeat(draws.between(1, 2));
        String space = draws.oneIn(2) ? " " : "";
        return draws.pick(
                List.of(symbols + space + text, symbols + space + text + space + symbols, text + space + symbols));
    }
}
