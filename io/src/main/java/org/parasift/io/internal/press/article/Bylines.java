package org.parasift.io.internal.press.article;

import java.util.regex.Pattern;

/** Recognizes bylines by their wording. A headline may begin with the same word. */
public final class Bylines {
    public static final Pattern START = Pattern.compile("(?iu:By|Von|Par|Por|Di|Door)\\h\\p{Lu}");

    /** A byline in other words, such as "From our correspondent" or "A. Writer, Political Editor". */
    private static final Pattern CREDIT =
            Pattern.compile("(?iu)(?U:\\b)(?:reported|reporting|written|edited|compiled) by(?U:\\b)"
                    + "|(?U:\\b)(?:[ck]orrespond[ae]nt(?:s|e|in)?|reporters?|editor|writers?)(?:$|,| (?:in|at|of|à) )"
                    + "|envoyée?s? spécia|propos recueillis|\\w@\\w|://");

    /** A word that no name has, unlike "of", "the" or "van". */
    private static final Pattern COMMON_WORD = Pattern.compile("\\h\\p{Ll}{4}");

    /** The other prepositions also begin names and English headlines, such as "Di Maio Quits" and "Door Opens". */
    private static final Pattern UNAMBIGUOUS_START = Pattern.compile("(?i)(?:by|par)\\h");

    /** The start of "By Any Means", "By Land and Sea" or "By Friday, a Truce". A list of authors starts with a full name. */
    private static final Pattern PHRASE_START =
            Pattern.compile("(?i)\\p{L}++\\h(?:(?:the|a|any|all|no)\\h|\\p{L}++(?:[,:]|\\h(?:and|or)\\h))");

    private static final Pattern NEWSROOM =
            Pattern.compile("(?i)(?U:\\b)(?:staff|agencies|press|editorial|reuters|afp|ap)(?U:\\b)");

    private Bylines() {}

    /** Returns whether a line has any sign of a byline. */
    public static boolean mayBe(String line) {
        return START.matcher(line).lookingAt() || CREDIT.matcher(line).find();
    }

    /** Returns whether a line is a byline, provided that it is where the layout has the author. */
    public static boolean isLikely(String line) {
        return hasForm(line) && !isPhrase(line);
    }

    /** Returns whether a line is a byline wherever it is. */
    static boolean isCertain(String line) {
        return isLikely(line)
                && (UNAMBIGUOUS_START.matcher(line).lookingAt()
                        || CREDIT.matcher(line).find());
    }

    /** Returns whether a line starts as a byline does, and goes on with names or a credit. */
    public static boolean hasForm(String line) {
        return START.matcher(line).lookingAt() && (CREDIT.matcher(line).find() || !hasCommonWord(line));
    }

    static boolean hasCommonWord(String line) {
        return COMMON_WORD.matcher(line).find();
    }

    private static boolean isPhrase(String line) {
        return PHRASE_START.matcher(line).lookingAt()
                && !NEWSROOM.matcher(line).find()
                && !CREDIT.matcher(line).find();
    }
}
