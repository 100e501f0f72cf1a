package org.parasift.io.internal.record;

import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Records that share a name, but are not joined.
 *
 * @param field the field with that name: the article or the id
 * @param column the field's name in the file
 * @param mayBeParagraphs whether most of them could be joined, if the user asked for it
 * @param isUnclearWhichRows whether the column names articles, but has blanks or only categories
 * @param refusal the error that asks the user to decide
 */
public record Ambiguity(
        Field field,
        String column,
        boolean mayBeParagraphs,
        boolean isUnclearWhichRows,
        MalformedDataException refusal) {}
