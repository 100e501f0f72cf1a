package org.parasift.io.internal.field;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;

/** A field of a record, with the column names that it is known by. */
public enum Field {
    /** The text. */
    TEXT("text", Setting.TEXT_COLUMN, """
            body maintext articletext articlebody fulltext content contents articlecontent bodytext textbody rawtext \
            plaintext cleantext cleanedtext newstext pagetext contenthtml contentrendered content:encoded bodyhtml html \
            story article paragraph paragraphs sentence sentences blocks message document \
            texto texte testo tekst \u0442\u0435\u043A\u0441\u0442 inhalt contenu contenido contenuto \
            corpo cuerpo corps artikel articolo artigo contentelements storyelements contentblocks bodyblocks"""),
    /** The record's identifier. */
    ID("id", Setting.ID_COLUMN, "articleid docid documentid recordid textid uuid guid"),
    /** The article that a paragraph belongs to. */
    ARTICLE(
            "article",
            Setting.ARTICLE_COLUMN,
            numbered(
                            "article document doc story news post page text file",
                            "url link permalink uri title headline file filename path doc document story")
                    + " "
                    + combined("article document doc story news post page", "link permalink uri title headline")),
    /** The number of a paragraph in its article. */
    PARAGRAPH(
            "paragraph",
            Setting.PARAGRAPH_COLUMN,
            numbered(
                    "paragraph para par absatz sentence sent segment passage chunk block line part",
                    "para par position pos order seq sequence index idx")),
    /** The label. */
    LABEL("label", Setting.LABEL_COLUMN, "labels class category target tag annotation accept"),
    /** A finer class. */
    KIND("kind", Setting.KIND_COLUMN, ""),
    /** The confidence in the label. */
    SURE("sure", Setting.SURE_COLUMN, ""),
    /** The site that the article comes from. */
    SITE("site", Setting.SITE_COLUMN, ""),
    /** The teaser that the text has displaced. It is the text of a record that has no other. */
    TEASER("teaser", Setting.TEXT_COLUMN, "");

    /** The separators in a name, besides whitespace. */
    private static final String SEPARATORS = "-_.#\uFEFF\u200B";

    private final String usual;
    private final Setting setting;

    @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed
    private final List<String> others;

    /** Alternative names are space-separated, normalized by {@link #plain}, and in order of preference. */
    Field(String usual, Setting setting, String others) {
        this.usual = usual;
        this.setting = setting;
        this.others = others.isEmpty() ? List.of() : List.of(others.split(" ", -1));
    }

    /** Combines each noun with common suffixes for a number or key, then appends the other names. */
    private static String numbered(String nouns, String others) {
        return combined(nouns, "id number no nr num index idx position pos order key uuid guid name url") + " "
                + others;
    }

    private static String combined(String nouns, String suffixes) {
        return Stream.of(nouns.split(" ", -1))
                .flatMap(noun -> Stream.of(suffixes.split(" ", -1)).map(noun::concat))
                .collect(Collectors.joining(" "));
    }

    /** {@return the default column name} */
    public String usual() {
        return usual;
    }

    /** {@return the setting that selects another name} */
    public Setting setting() {
        return setting;
    }

    /** Returns the names that are tried if the default one is missing. */
    public List<String> others() {
        return others;
    }

    /** Lower-cases a name and removes its separators. */
    public static String plain(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) < 'a' || name.charAt(i) > 'z') {
                return withoutSeparators(name.toLowerCase(Locale.ROOT));
            }
        }
        return name;
    }

    private static String withoutSeparators(String name) {
        StringBuilder kept = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean isLetter = c >= 'a' && c <= 'z';
            if (isLetter || !(Character.isWhitespace(c) || Character.isSpaceChar(c) || SEPARATORS.indexOf(c) >= 0)) {
                kept.append(c);
            }
        }
        return kept.toString();
    }

    /** Describes two columns that match this field equally well. */
    MalformedDataException ambiguous(String one, String other) {
        String found = one.equals(other)
                ? "column " + quote(one) + " twice"
                : "columns " + quote(one) + " and " + quote(other);
        return new MalformedDataException(
                0, Problem.of(found, "one").see(setting).as(Problem.Kind.AMBIGUOUS_FIELD));
    }
}
