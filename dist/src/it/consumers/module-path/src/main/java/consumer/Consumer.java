package consumer;

import java.util.List;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;

/** What a first user of the library writes. */
public final class Consumer {
    private Consumer() {}

    /** The words of paragraph {@code index} of a text. */
    public static List<String> words(String text, int index) {
        Article article = ParagraphSplitter.split("example", text);
        String paragraph = article.text(index);
        return Tokenizer.standard().tokenize(paragraph).stream()
                .map(token -> paragraph.substring(token.start(), token.end()))
                .toList();
    }
}
