package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

class RecurringLinesTest {
    private static final Article ARTICLE =
            Article.of("a", List.of("Troops crossed the border.", "Ministers said that talks would go on next week."));

    private static final ModelImpl NEWS =
            ModelImpl.of(ParagraphClassifier.builtIn().model());

    /** Creates a classifier whose memory stores the last line under site-specific keys. */
    private static ParagraphClassifier remembering(long[] sites, int... articles) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(ARTICLE, Tokenizer.with(NEWS.engine().recipe().tailorings()));
        long line = LineMemory.lineKey(page, 1);
        long[] keys = new long[articles.length];
        int[] ones = new int[articles.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = i < sites.length ? LineMemory.lineKey(line, sites[i]) : line;
            ones[i] = 1;
        }
        return ParagraphClassifier.of(TreeParts.withKnowledge(
                NEWS, NEWS.engine().common().knowledge().with(LineMemory.of(keys, articles, ones))));
    }

    private static List<Double> remembered(ParagraphClassifier classifier, String site) {
        return classifier.explain(ArticleContext.of(ARTICLE).withSite(() -> site)).get(1).reasons().stream()
                .filter(reason -> reason.feature().equals("memory:recurring"))
                .map(Reason::value)
                .toList();
    }

    @Test
    void aStoredLineIsPenalizedOnItsOwnSite() {
        ParagraphClassifier classifier =
                remembering(new long[] {LineMemory.siteKey("a.example"), LineMemory.siteKey("")}, 6, 9);
        assertThat(remembered(classifier, "A.example")).containsExactly(6.0);
        assertThat(remembered(classifier, "b.example")).isEmpty();
        assertThat(remembered(classifier, "")).as("site not known").containsExactly(9.0);
        assertThat(classifier.classify(ArticleContext.of(ARTICLE).withSite(() -> "b.example")))
                .isEqualTo(ParagraphClassifier.builtIn().classify(ARTICLE));
    }

    @Test
    void aStoredLineWithoutASiteIsPenalizedEverywhere() {
        ParagraphClassifier classifier = remembering(new long[0], 5);
        assertThat(remembered(classifier, "b.example")).containsExactly(5.0);
        assertThat(remembered(classifier, "")).containsExactly(5.0);
    }

    @Test
    void theSiteIsIgnoredWithoutAMemory() {
        ParagraphClassifier classifier = ParagraphClassifier.builtIn();
        assertThat(classifier.classify(ArticleContext.of(ARTICLE).withSite(() -> {
                    throw new AssertionError("asked");
                })))
                .isEqualTo(classifier.classify(ARTICLE));
    }
}
