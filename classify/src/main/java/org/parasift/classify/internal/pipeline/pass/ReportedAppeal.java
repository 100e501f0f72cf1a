package org.parasift.classify.internal.pipeline.pass;

import java.util.regex.Pattern;

/** Recognizes an appeal that is followed by who made it, as in "Send us your tanks, Kyiv begs Berlin". */
final class ReportedAppeal {
    /** A price points to an advertisement, and a label such as "Read more:" or "READ MORE" to a teaser. */
    private static final Pattern NO_APPEAL = Pattern.compile("[\\d:|]|^\\p{Lu}{4,} ");

    /** A clause with no punctuation except in names, so that no second sentence can follow it. */
    private static final Pattern CLAUSE =
            Pattern.compile("[\"”’']?+(?:\\s++(?:(?:\\p{Lu}\\.)++|[\\p{L}\\d'’-]++))++\\.?");

    /**
     * A verb of requesting, in the third person. The plural needs its subject, because "ask" alone is an imperative. "Says"
     * and "warns" are absent, because advertisements cite experts with them.
     */
    private static final Pattern REQUEST =
            Pattern.compile("(?i)\\b(?:(?:ask|beg|implore|plead|tell|urge)s|asked|begged|implored|pleaded|told|urged"
                    + "|appeal(?:s|ed) (?:for|to)|\\p{L}{3,}s (?:ask|beg|implore|plead|tell|urge))\\b");

    /** Words with which a clause continues the pitch, as in ", no questions asked" or ", our team urges". */
    private static final Pattern CONTINUATION =
            Pattern.compile("(?i:^ (?:and|but|no|or|so|then)\\b)|\\b(?:I|[Uu]s|(?i:me|my|we|our|your?|that|which))\\b");

    private ReportedAppeal() {}

    static boolean matches(String paragraph) {
        int comma = paragraph.lastIndexOf(',');
        if (comma < 0 || NO_APPEAL.matcher(paragraph.substring(0, comma)).find()) {
            return false;
        }
        String clause = paragraph.substring(comma + 1).stripTrailing();
        return CLAUSE.matcher(clause).matches()
                && REQUEST.matcher(clause).find()
                && !CONTINUATION.matcher(clause).find();
    }
}
