package org.parasift.classify.internal.text.export;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps stored lists of ids valid for files that an earlier release read whole, and that are now split as press exports. */
public final class ArticleIds {
    /** The id of a whole Word file has its suffix, and that of a page does not. Neither has the folder. */
    private static final Pattern EXPORTED =
            Pattern.compile("(?is)(?:(?<word>.+\\.doc[xm])|(?<page>.+)\\.m?html?):\\d++");

    private ArticleIds() {}

    /** Returns the ids that select an article: its own, such as {@code may/a.docx:1}, and its file's, {@code a.docx}. */
    public static Stream<String> selecting(String id) {
        Matcher file = EXPORTED.matcher(id.substring(id.lastIndexOf('/') + 1));
        if (!file.matches()) {
            return Stream.of(id);
        }
        return Stream.of(id, file.group("word") == null ? file.group("page") : file.group("word"));
    }
}
