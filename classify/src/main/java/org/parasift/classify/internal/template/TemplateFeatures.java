package org.parasift.classify.internal.template;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.parasift.classify.Template.Match;
import org.parasift.token.Tokenizer;

/**
 * Describes a recurring line for the {@link TemplateModel}. The only feature that differs between its occurrences is their own
 * score, which {@link #scoreFeature} names.
 */
public final class TemplateFeatures {
    /** More stories are no further evidence. */
    private static final double MAX_STORIES = 50;

    /** A lower score is no further evidence, because the paragraph model does not know that the line recurs. */
    private static final double MIN_LOG_ODDS = -3;

    /** Lines are long from the first length, and fully so at the second. */
    private static final double SHORT_CHARS = 40;

    private static final double LONG_CHARS = 110;
    private static final int CHARS_PER_IDEOGRAPH = 3;
    private static final int MIN_SITE_NAME_CHARS = 4;
    private static final double MANY_NAMES = 3;

    /** The features that get a second weight for long lines, and a third for prefixes. */
    private static final List<String> CROSSED = List.of(
            "stories",
            "fraction",
            "majority-of-many",
            "originality",
            "overlap",
            "name-overlap",
            "majority-overlap",
            "majority-name-overlap",
            "majority-spread",
            "position",
            "spread",
            "first",
            "last",
            "full-stop",
            "length");

    private TemplateFeatures() {}

    /** Returns the name of the feature whose value is the log-odds of one occurrence's score. */
    public static String scoreFeature(Candidate line) {
        return line.isOtherLanguage() ? "score:other-language" : "score";
    }

    /** Returns all other features, in a fixed order, given the log-odds of the line's {@link Wording}. */
    public static Map<String, Double> of(Candidate line, double wording) {
        Map<String, Double> features = new LinkedHashMap<>();
        features.put("bias", 1.0);
        features.put("other-language", flag(line.isOtherLanguage()));
        features.put("mean-" + scoreFeature(line), Math.max(MIN_LOG_ODDS, line.meanLogOdds()));
        addCounts(line.counts(), features);
        addContext(line, features);
        addShape(line, features);
        addMajority(features);
        addCrossed(line, features);
        addRoles(line, features);
        addWording(wording, features);
        return features;
    }

    private static void addCounts(LineCounts counts, Map<String, Double> features) {
        double articles = counts.articles();
        double stories = (double) counts.weight() / ArticleLines.UNIT;
        double siteStories = (double) counts.site().weight() / ArticleLines.UNIT;
        double fraction = articles / (counts.site().articles() + 1);
        double majority = Math.max(0, 2 * fraction - 1);
        double logStories = StrictMath.log(Math.min(stories, MAX_STORIES));
        features.put("stories", logStories);
        features.put("fraction", fraction);
        features.put("majority", majority);
        features.put("majority-of-many", majority * logStories);
        // Versions of one story have little text of their own, in themselves and compared with the rest of their site.
        features.put("originality", stories / articles);
        features.put(
                "relative-originality",
                Math.min(1, stories / articles / (siteStories / counts.site().articles())));
        features.put("variety", StrictMath.log(counts.variants()) / StrictMath.log(articles));
        features.put("repeats", Math.min(2, StrictMath.log(counts.repeats() / articles)));
        features.put("names", flag(counts.match() == Match.NAMES));
        features.put("prefix", flag(counts.match() == Match.PREFIX));
    }

    private static void addContext(Candidate line, Map<String, Double> features) {
        LineCounts counts = line.counts();
        double articles = counts.articles();
        double position = counts.positions() / articles / ArticleLines.UNIT;
        double squares = counts.squaredPositions() / articles / ArticleLines.UNIT / ArticleLines.UNIT;
        features.put("position", position);
        features.put("spread", Math.sqrt(Math.max(0, squares - position * position)));
        features.put("first", counts.first() / articles);
        features.put("last", counts.last() / articles);
        features.put("overlap", line.meanOverlap());
        features.put("name-overlap", line.meanNameOverlap());
        features.put("before-prose", line.fractionBeforeProse());
    }

    private static void addShape(Candidate line, Map<String, Double> features) {
        String text = line.line();
        char end = text.charAt(text.length() - 1);
        double digits = text.chars().filter(Character::isDigit).count();
        features.put("length", Math.min(2, StrictMath.log(line.counts().maxLength() / SHORT_CHARS)));
        features.put("long", longness(text));
        features.put("question", flag("?？؟".indexOf(end) >= 0));
        features.put("full-stop", flag(".。।!\"”»".indexOf(end) >= 0));
        features.put("colon", flag(":：".indexOf(end) >= 0));
        features.put("digits", Math.sqrt(digits / text.length()));
        features.put("figures", flag(TableRows.hasFigures(text)));
        features.put("table-row", line.fractionInTable());
        // As a prefix, the site's name is usually a dateline: "(CNN) - The talks ...".
        boolean prefix = line.counts().match() == Match.PREFIX;
        features.put(
                "site-name",
                flag(!prefix && namesSite(text, line.counts().site().name())));
    }

    /** A sentence in most articles is a template, unless it shares their words or has no fixed place. */
    private static void addMajority(Map<String, Double> features) {
        double majority = features.getOrDefault("majority-of-many", 0.0);
        for (String name : List.of("full-stop", "overlap", "name-overlap", "spread")) {
            features.put("majority-" + name, majority * features.getOrDefault(name, 0.0));
        }
    }

    private static void addCrossed(Candidate line, Map<String, Double> features) {
        boolean prefix = line.counts().match() == Match.PREFIX;
        features.put("prefix*long", prefix ? longness(line.line()) : 0);
        double factor = prefix ? 1 : longness(line.line());
        for (String name : CROSSED) {
            features.put((prefix ? "prefix*" : "long*") + name, factor * features.getOrDefault(name, 0.0));
        }
    }

    /** Wording matters most for whole sentences, and where the paragraph model cannot read it. */
    private static void addWording(double wording, Map<String, Double> features) {
        features.put("wording", wording);
        for (String name : List.of("full-stop", "long", "other-language")) {
            features.put("wording*" + name, wording * features.getOrDefault(name, 0.0));
        }
        // Teasers are worded like the story, but story text is rarely worded like a notice.
        double notice = Math.max(0, wording);
        features.put("notice", notice);
        for (String name : List.of("long", "majority-of-many")) {
            features.put("notice*" + name, notice * features.getOrDefault(name, 0.0));
        }
    }

    /** A sub-heading is inside the story and before prose. A byline, a teaser or a footer has names that the story lacks. */
    private static void addRoles(Candidate line, Map<String, Double> features) {
        double position = features.getOrDefault("position", 0.0);
        double fullStop = features.getOrDefault("full-stop", 0.0);
        double middle = 4 * position * (1 - position);
        features.put("sub-heading", middle * line.fractionBeforeProse() * (1 - fullStop));
        features.put("overlap*length", line.meanOverlap() * features.getOrDefault("length", 0.0));
        double names = line.counts().match() == Match.PREFIX ? 0 : Math.min(1, names(line.line()) / MANY_NAMES);
        double otherNames = names * (1 - line.meanNameOverlap());
        features.put("other-names", otherNames);
        features.put("other-names*full-stop", otherNames * fullStop);
    }

    /** Counts the longer capitalized words after the first word. */
    private static long names(String text) {
        return Stream.of(text.split(" ", -1))
                .skip(1)
                .filter(word -> word.length() >= StoryWords.NAME_CHARS && Character.isUpperCase(word.charAt(0)))
                .count();
    }

    /** Returns a value from 0 for a label to 1 for a line as long as a sentence. */
    private static double longness(String text) {
        long ideographs = text.codePoints().filter(Character::isIdeographic).count();
        double length = text.length() + (CHARS_PER_IDEOGRAPH - 1) * ideographs;
        return Math.max(0, Math.min(1, (length - SHORT_CHARS) / (LONG_CHARS - SHORT_CHARS)));
    }

    /** Tests for the longest part of the host name, as in "Watch on Deadline" on deadline.com. */
    private static boolean namesSite(String text, String site) {
        String name = Stream.of(site.split("\\.", -1))
                .max(Comparator.comparingInt(String::length))
                .map(TemplateFeatures::letters)
                .orElse("");
        return name.length() >= MIN_SITE_NAME_CHARS && letters(text).contains(name);
    }

    private static String letters(String text) {
        StringBuilder letters = new StringBuilder();
        Tokenizer.fold(text).codePoints().filter(Character::isLetterOrDigit).forEach(letters::appendCodePoint);
        return letters.toString();
    }

    private static double flag(boolean value) {
        return value ? 1 : 0;
    }
}
