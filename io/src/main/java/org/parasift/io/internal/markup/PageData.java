package org.parasift.io.internal.markup;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jsoup.nodes.Element;

/**
 * Finds story text that a page carries as data but does not display. A JSON-LD {@code articleBody} that continues the
 * visible story is used. The data of a script has no standard layout, so it is only reported.
 *
 * <p>Texts are compared by their letters and digits, because the two copies differ in spacing and punctuation.
 */
record PageData(String visible, Consumer<String> notices) {
    /** The number of letters that identify a line. */
    private static final int KEY = 20;

    private static final int SAMPLES = 16;

    /** The shortest passage that counts as missing, in letters. */
    private static final int MIN_MISSING = 150;

    /** Scripts are searched only if the page shows less prose than this. */
    private static final int SHORT_PAGE = 1000;

    private static final Pattern STATE = Pattern.compile("__[A-Z][A-Z_]{2,30}__|__next_f");
    private static final Pattern PROSE = Pattern.compile("(?:[^\\\\\"<>{}=;|_]|\\\\u(?!003[cCeE])){60,400}+");
    private static final Pattern SENTENCE_END = Pattern.compile("[\"”’»)]*[.!?。！？\\n][.\"'”’»」)]*");

    /** Text to insert after the line that ends at {@code offset} in the visible text. */
    record Rest(int offset, String text) {
        static final Rest NONE = new Rest(Integer.MAX_VALUE, "");
    }

    private record Line(String letters, int end) {}

    /** Returns the part of a page's declared body that is missing from the visible text. */
    Rest rest(Element page, String body, String headline) {
        Rest rest = body.length() < MIN_MISSING ? Rest.NONE : continuation(body, letters(headline));
        if (rest.text.isEmpty()) {
            checkScripts(page);
        } else {
            notices.accept("text that the page does not display was read from its JSON-LD articleBody");
        }
        return rest;
    }

    private Rest continuation(String body, String headline) {
        String story = letters(body);
        String shown = letters(visible);
        if (story.length() < MIN_MISSING || fractionShown(story, shown) > 0.9) {
            return Rest.NONE;
        }
        Map<String, Line> lines = new HashMap<>();
        int offset = -1;
        for (int start = 0, end; start < visible.length(); start = end) {
            end = visible.indexOf('\n', start) + 1;
            String line = letters(visible.substring(start, end));
            offset = offset < 0 && !line.isEmpty() && line.equals(headline) ? end : offset;
            if (line.length() >= KEY) {
                // A standfirst often repeats the start of the first paragraph.
                lines.merge(
                        line.substring(0, KEY),
                        new Line(line, end),
                        (one, other) -> other.letters.length() >= one.letters.length() ? other : one);
            }
        }
        int covered = 0;
        for (int at = 0; at + KEY <= story.length() && at < covered + MIN_MISSING; at++) {
            Line line = lines.remove(story.substring(at, at + KEY));
            if (line != null) {
                covered = Math.max(covered, matchEnd(story, at, line.letters));
                offset = Math.max(offset, line.end);
            }
        }
        // A small remainder is usually the residue of an embedded player or a list of links.
        String missing = story.substring(covered);
        double overlap =
                missing.length() < Math.max(MIN_MISSING, story.length() / 6) ? 1 : fractionShown(missing, shown);
        if (overlap < 0.3 && (covered > 0 || prose() < MIN_MISSING + headline.length())) {
            Set<String> displayed = visible.lines().map(PageData::letters).collect(Collectors.toSet());
            return new Rest(
                    offset < 0 ? visible.length() : offset,
                    after(body, covered)
                            .lines()
                            .filter(paragraph -> !displayed.contains(letters(paragraph)))
                            .collect(Collectors.joining("\n")));
        }
        if (overlap < 0.5) {
            notices.accept("the page's JSON-LD articleBody does not continue the visible text and was not read");
        }
        return Rest.NONE;
    }

    /** Estimates how much of a passage is in the visible text, from evenly spaced samples. */
    private static double fractionShown(String passage, String shown) {
        return IntStream.range(0, SAMPLES)
                .map(i -> (int) ((passage.length() - KEY) * (long) i / (SAMPLES - 1)))
                .map(at -> shown.contains(passage.substring(at, at + KEY)) ? 1 : 0)
                .average()
                .orElse(0);
    }

    /** Returns where a line ends in the story, even if the two differ in the middle. */
    private static int matchEnd(String story, int at, String line) {
        int same = 0;
        while (same < line.length() && at + same < story.length() && story.charAt(at + same) == line.charAt(same)) {
            same++;
        }
        int tail = story.substring(at, Math.min(story.length(), at + 2 * line.length()))
                .indexOf(line.substring(line.length() - KEY));
        return at + Math.max(same, tail + KEY);
    }

    /** Returns the body after so many letters, from the start of the paragraph or sentence if they end within one. */
    private static String after(String body, int letters) {
        int at = 0;
        for (int seen = 0; seen < letters; at++) {
            seen += Character.isLetterOrDigit(body.charAt(at)) ? 1 : 0;
        }
        Matcher end = SENTENCE_END.matcher(body);
        if (at > 0 && end.region(at, body.length()).lookingAt()) {
            return body.substring(end.end());
        }
        boolean paragraphs = body.strip().indexOf('\n') >= 0;
        return body.substring(1 + (paragraphs ? body.lastIndexOf('\n', at) : body.lastIndexOf(". ", at)));
    }

    private void checkScripts(Element page) {
        long prose = prose();
        if (prose >= SHORT_PAGE) {
            return;
        }
        long total = 0;
        String name = "";
        for (Element script : page.getElementsByTag("script")) {
            String data = script.data();
            long own = script.attr("type").contains("ld+json")
                    ? 0
                    : PROSE.matcher(data)
                            .results()
                            .mapToInt(run -> sentences(run.group()))
                            .sum();
            Matcher state = STATE.matcher(script.id() + " " + data);
            name = name.isEmpty() && own > 0 && state.find() ? " (" + state.group() + ")" : name;
            total += Math.max(1, own);
        }
        if (total > (visible.isEmpty() ? 0 : Math.max(SHORT_PAGE / 2, 2 * prose))) {
            notices.accept("the story seems to be in the page's script data" + name
                    + ", which is not read; save the page from a browser after it has loaded");
        }
    }

    /** Returns the length of a run of script data if it reads like sentences, and otherwise 0. */
    private static int sentences(String run) {
        boolean words = run.chars().filter(c -> c == ' ').count() * 12 > run.length();
        return (words && run.indexOf('.') > 0) || run.indexOf('。') > 0 ? run.length() : 0;
    }

    private long prose() {
        return visible.lines().mapToLong(Visibility::prose).sum();
    }

    private static String letters(String text) {
        StringBuilder letters = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (Character.isLetterOrDigit(text.charAt(i))) {
                letters.append(Character.toLowerCase(text.charAt(i)));
            }
        }
        return letters.toString();
    }
}
