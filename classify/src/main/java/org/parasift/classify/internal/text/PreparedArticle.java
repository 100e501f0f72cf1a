package org.parasift.classify.internal.text;

import java.util.Map;
import org.parasift.text.Article;

/** An article as a news model scores it, with the mapping from its original lines to the scored paragraphs. */
public interface PreparedArticle {
    /** Returns the article to score. */
    Article article();

    /** Returns the forms of its paragraphs, by index. */
    Map<Integer, LineForm> forms();

    /** Returns the number of lines in the original article. */
    int lines();

    /** Returns the index of the paragraph that contains an original line. */
    int paragraphOf(int line);

    /** Returns whether an original line was joined with others. */
    boolean isJoined(int line);
}
