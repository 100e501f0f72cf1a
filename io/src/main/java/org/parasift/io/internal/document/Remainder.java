package org.parasift.io.internal.document;

import java.util.Optional;
import org.parasift.io.internal.record.RowExcerpt;

/**
 * What follows the last record of a JSON file or table. If the file has no record, this is all of it.
 *
 * @param origin the file
 * @param text the text, such as closing brackets, comments and blank lines
 * @param tableLines the same text with the places of its headers, if the file is CSV or TSV
 */
public record Remainder(Origin origin, String text, Optional<RowExcerpt> tableLines) {
    /** The remainder of a file in any other format. */
    public static final Remainder NONE = new Remainder(Origin.NONE, "", Optional.empty());
}
