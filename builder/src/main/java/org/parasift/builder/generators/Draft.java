package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.segments.Scraper;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** A text that a generator is editing. It starts as the beginning of a real story, without boilerplate. */
final class Draft {
    /** An added line counts this much more than the copied lines around it. */
    private static final double ADDED_WEIGHT = 2;

    private static final int LONG_STORY = 40;
    private static final int SHORT_STORY = 14;
    private static final int MAX_SITE_LINES = 12;
    private static final Pattern FIRST_SENTENCE = Pattern.compile("^(.{40,}?\\p{L}{4}[.!?।](?= )|.{15,}?。)");

    final LabelledText host;
    final Pools pools;
    final Draws draws;
    final List<SyntheticParagraph> lines = new ArrayList<>();
    Scraper scraper = Scraper.TRUE_LINES;
    boolean hidesCohesion;

    private final Set<SyntheticParagraph> copied = new HashSet<>();

    Draft(LabelledText host, Pools pools, Draws draws) {
        this.host = host;
        this.pools = pools;
        this.draws = draws;
        boolean isTerse = draws.oneIn(3);
        host.lines().stream()
                .filter(line -> !line.spam())
                .limit(draws.between(Pools.MIN_STORY_LINES, draws.oneIn(5) ? LONG_STORY : SHORT_STORY))
                .forEach(line -> lines.add(isTerse ? line.withText(firstSentence(line.text())) : line));
        String title = pools.title(host);
        if (!title.isEmpty()
                && draws.oneIn(2)
                && lines.stream().noneMatch(line -> line.text().contains(title))) {
            lines.add(0, SyntheticParagraph.own(title));
        }
        copied.addAll(lines);
    }

    static String firstSentence(String paragraph) {
        return FIRST_SENTENCE
                .matcher(paragraph)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse(paragraph);
    }

    String language() {
        return host.language();
    }

    boolean isEnglish() {
        return language().equals(LanguageDetector.ENGLISH);
    }

    /** Keeps at most this many lines, and only those that are known to be story. */
    void shorten(int size) {
        lines.removeIf(line -> !line.sure());
        if (lines.isEmpty()) {
            lines.addAll(host.story());
        }
        lines.subList(Math.min(size, lines.size()), lines.size()).clear();
    }

    void addStory(String text) {
        lines.add(SyntheticParagraph.own(text));
    }

    /** Returns a random position after the first line, which may be the end. */
    int anyPosition() {
        return draws.between(1, lines.size());
    }

    /** Draws a real notice in the language of the text, if there is one. */
    Optional<SyntheticParagraph> notice() {
        List<Pools.Line> notices = pools.notices.in(language());
        return notices.isEmpty()
                ? Optional.empty()
                : Optional.of(draws.pick(notices).paragraph());
    }

    /** Puts every fourth text between the header and footer of another site. */
    void sometimesSurround() {
        if (draws.oneIn(4)) {
            LabelledText site = draws.pick(pools.hosts.in(language()));
            List<SyntheticParagraph> header = site.header();
            lines.addAll(0, header.subList(Math.max(0, header.size() - MAX_SITE_LINES), header.size()));
            site.footer().stream().limit(MAX_SITE_LINES).forEach(lines::add);
            copied.addAll(site.lines());
        }
    }

    GeneratedText finish() {
        List<Double> weights = lines.stream()
                .map(line -> copied.contains(line) ? 1 : ADDED_WEIGHT)
                .toList();
        return new GeneratedText(new LabelledText(host.site(), language(), lines, weights), scraper, hidesCohesion);
    }
}
