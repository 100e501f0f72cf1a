package org.parasift.io.internal.ids;

import java.util.regex.Pattern;

/**
 * An id that several records have, with the position of one of them, as in {@code 17#july:3}.
 *
 * @param own the id in the input
 * @param position the id that the record would have without one of its own
 * @param isFirstInFolder whether no earlier record in the same input folder has the id
 */
public record QualifiedId(String own, String position, boolean isFirstInFolder) {
    /** Also matches the suffix that {@code ArticleNames} gives a further article of paragraph rows. */
    private static final Pattern QUALIFIER = Pattern.compile("(#row\\d+)?(#[^#]*:\\d+)?$");

    /** Returns an id without anything that looks like a qualifier, although that may be part of a user's own id. */
    public static String withoutQualifier(String id) {
        return id.indexOf('#') < 0 ? id : QUALIFIER.matcher(id).replaceFirst("");
    }

    /** Returns the id that names only this record. */
    public String id() {
        return own + "#" + position.replace("#", "%23");
    }
}
