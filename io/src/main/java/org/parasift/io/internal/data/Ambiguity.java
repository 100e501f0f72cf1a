package org.parasift.io.internal.data;

/**
 * Records that share a name, and so may be the paragraphs of articles or separate texts.
 *
 * @param field the field with that name: the article or the id
 * @param column the field's name in the file
 * @param ofSingleLines whether most texts have one line, as a paragraph does
 * @param isUnclearWhichRows whether the column names articles, but has blanks or only categories
 * @param refusal the error that asks the user to decide
 */
public record Ambiguity(
        Field field,
        String column,
        boolean ofSingleLines,
        boolean isUnclearWhichRows,
        MalformedDataException refusal) {}
