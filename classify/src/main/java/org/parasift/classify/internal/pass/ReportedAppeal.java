package org.parasift.classify.internal.pass;

import java.util.regex.Pattern;

/** Recognizes an appeal that is followed by who made it, as in "Send us your tanks, Kyiv begs Berlin". */
final class ReportedAppeal {
    /** A clause with no punctuation except in names, so that no second sentence can follow it. */
    private static final Pattern CLAUSE = Pattern.compile("[\"”’']?+(?:\\s++(?:(?:\\p{Lu}\\.)++|[\\p{L}'’-]++))++\\.?");

    /**
     * A verb of requesting, in the third person. The plural needs its subject, because "ask" alone is an imperative. "Says"
     * and "warns" are absent, because advertisements cite experts with them.
     */
    private static final Pattern REQUEST =
            Pattern.compile("(?i)\\b(?:(?:ask|beg|implore|plead|tell|urge)s|asked|begged|implored|pleaded|told|urged"
                    + "|appeal(?:s|ed) (?:for|to)|\\p{L}{3,}s (?:ask|beg|implore|plead|tell|urge))\\b");

    private static final Pattern OWN_VOICE = Pattern.compile("\\b(?:I|[Uu]s|(?i:me|my|we|our|your?))\\b");

    private ReportedAppeal() {}

    /** Returns whether a paragraph has that form. After a colon, as in "Read more: …", it may be a teaser. */
    static boolean matches(String paragraph) {
        int comma = paragraph.lastIndexOf(',');
        if (comma < 0 || paragraph.contains(":")) {
            return false;
        }
        String clause = paragraph.substring(comma + 1).stripTrailing();
        return CLAUSE.matcher(clause).matches()
                && REQUEST.matcher(clause).find()
                && !OWN_VOICE.matcher(clause).find();
    }
}
