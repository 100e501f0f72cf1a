package org.parasift.features.internal.cohesion;

import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.ContentWords;
import org.parasift.features.internal.text.ParagraphLayout;
import org.parasift.features.internal.text.Vocabulary;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/** Analyses of articles without a lexicon, for tests. */
final class Contents {
    private Contents() {}

    static ContentWords of(Article article) {
        ArticleText text = new ArticleText();
        text.read(article, Tokenizer.standard());
        return of(text, vocabulary(text));
    }

    static ContentWords of(ArticleText text, Vocabulary vocabulary) {
        ParagraphLayout layout = new ParagraphLayout();
        layout.read(text);
        ContentWords content = new ContentWords();
        content.read(text, layout, vocabulary, null);
        return content;
    }

    static Vocabulary vocabulary(ArticleText text) {
        Vocabulary vocabulary = new Vocabulary();
        vocabulary.read(text.tokens());
        return vocabulary;
    }
}
