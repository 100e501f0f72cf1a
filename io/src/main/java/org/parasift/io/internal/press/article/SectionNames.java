package org.parasift.io.internal.press.article;

import java.util.regex.Pattern;

/** Recognizes the usual sections of newspapers. Any other name above a headline, such as "Ukraine", may be a part of it. */
public final class SectionNames {
    private static final Pattern NAME = Pattern.compile("(?iu)(?:"
            // English
            + "world|international|foreign|national|nation|home|local|metro|metropolitan|news|politics|business|economy"
            + "|finance|financial|markets|money|companies|opinion|comment|commentary|editorials?|letters|features?"
            + "|sports?|arts|culture|books|science|technology|health|travel|obituaries|magazine|sect\\w"
            // German and Dutch
            + "|politik|ausland|inland|wirtschaft|finanzen|meinung|feuilleton|kultur|panorama|nachrichten"
            + "|buitenland|binnenland|nieuws|opinie"
            // French, Spanish, Portuguese and Italian
            + "|monde|politique|[eé]conomie|société|actualités?|idées|mundo|internacional|nacional|pol[ií]tica"
            + "|econom[ií]a|opinión|cultura|deportes|mondo|esteri|cronaca)"
            + "(?: news| desk| section)?");

    private static final Pattern SEPARATOR = Pattern.compile("\\h?[;:,/&|-]\\h?");

    private SectionNames() {}

    /** Returns whether a line has only such names, as "World News" and "Foreign Desk; SECTA" do. */
    public static boolean matches(String line) {
        return SEPARATOR.splitAsStream(line).allMatch(NAME.asMatchPredicate());
    }
}
