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
 * score, which {@link #scoreFeature} names. Owned by one thread.
 */
public final class TemplateFeatures {
    /** Starts the names of the features for single words. */
    public static final String WORD = "word:";

    /** Only short lines are described by their words. The paragraph model reads longer ones well enough. */
    private static final int MAX_WORDS = 16;

    /** More stories are no further evidence. */
    private static final double MAX_STORIES = 50;

    /** Lines are long from the first length, and fully so at the second. */
    private static final double SHORT_CHARS = 40;

    private static final double LONG_CHARS = 110;
    private static final int CHARS_PER_IDEOGRAPH = 3;
    private static final int MIN_SITE_NAME_CHARS = 4;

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

    private final TemplateKeys keys = new TemplateKeys();

    /** Returns the name of the feature whose value is the log-odds of one occurrence's score. */
    public static String scoreFeature(Candidate line) {
        return line.isOtherLanguage() ? "score:other-language" : "score";
    }

    /** Returns all other features, in a fixed order. */
    public Map<String, Double> of(Candidate line) {
        Map<String, Double> features = new LinkedHashMap<>();
        features.put("bias", 1.0);
        features.put("other-language", flag(line.isOtherLanguage()));
        features.put("mean-" + scoreFeature(line), line.meanLogOdds());
        addCounts(line.counts(), features);
        addContext(line, features);
        addShape(line, features);
        addMajority(features);
        addCrossed(line, features);
        addWords(line, features);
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

    private void addWords(Candidate line, Map<String, Double> features) {
        keys.open(line.line(), 0, line.line().length());
        List<String> words = keys.fixedWords(line.counts().match());
        long ideographs = words.stream()
                .filter(word -> Character.isIdeographic(word.codePointAt(0)))
                .count();
        if (words.size() - ideographs / 2 <= MAX_WORDS) {
            words.forEach(word -> features.put(WORD + word, 1 / Math.sqrt(words.size())));
        }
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
