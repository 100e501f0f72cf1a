package org.parasift.text.internal;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** Removing Markdown syntax keeps every paragraph and only deletes characters. */
class MarkdownFuzzTest {
    @FuzzTest
    void strip(byte[] bytes) {
        Article article = ParagraphSplitter.split("x", new String(bytes, StandardCharsets.UTF_8));
        Article plain = MarkdownText.plain(article);
        if (plain.paragraphs().size() != article.paragraphs().size()) {
            throw new AssertionError("other paragraphs");
        }
        for (Paragraph paragraph : article.paragraphs()) {
            String before = article.text(paragraph);
            String after = plain.text(plain.paragraphs().get(paragraph.index()));
            if (after.isBlank() || !isSubsequence(after, before)) {
                throw new AssertionError("'" + before + "' became '" + after + "'");
            }
        }
    }

    /** Tests whether a text is a subsequence of another. */
    private static boolean isSubsequence(String after, String before) {
        int at = 0;
        for (int i = 0; i < after.length(); i++) {
            at = before.indexOf(after.charAt(i), at) + 1;
            if (at == 0) {
                return false;
            }
        }
        return true;
    }
}
