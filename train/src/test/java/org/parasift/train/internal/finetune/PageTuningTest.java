package org.parasift.train.internal.finetune;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.io.ArticleIO;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/** Fine-tunes on text, and classifies web pages with the result. */
class PageTuningTest {

    private static final String NOTICE =
            "The Meridian Institute has studied the security of the region since its foundation in Geneva.";
    private static final String CREDIT = "Copyright 2026 Meridian Media Group Limited. All rights reserved.";
    private static final List<String> STORY = SampleParagraphs.STORY.subList(100, 106);
    private static final String COMMENT = "I doubt that any of these governments will last another year.";

    private static Model taught;

    @BeforeAll
    static void fitAndStore() throws IOException {
        List<Example> rows = new ArrayList<>();
        for (int a = 0; a < 6; a++) {
            List<String> lines = new ArrayList<>(SampleParagraphs.STORY.subList(6 * a, 6 * a + 6));
            lines.add(3, NOTICE);
            lines.add(CREDIT);
            Article article = Article.of("a" + a, lines);
            for (int i = 0; i < lines.size(); i++) {
                rows.add(new Example(article, i, i == 3 ? "spam" : "on-topic", "", Sure.YES, "", 0));
            }
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ModelFile.write(new FineTuner(ParagraphClassifier.builtIn().model().keepUnrelated(), 1).fit(rows), file);
        taught = ModelFile.read(new ByteArrayInputStream(file.toByteArray()));
    }

    private static List<String> kept(Model model, String notice) {
        List<String> body = new ArrayList<>(STORY);
        body.add(3, notice);
        WebPage page = ArticleIO.fromHtml("""
                <html lang="en"><body><nav class="menu"><a href="/">Home</a> <a href="/world">World</a></nav>
                <article class="story"><div class="article-body"><p class="text">%s</p></div></article>
                <div id="comments" class="comments"><h3>1 comment</h3><ol class="comment-list"><li class="comment">
                <a class="comment-author" href="/u/1">reader1</a><p class="comment-text">%s</p>
                <a class="reply" href="#reply">Reply</a></li></ol></div>
                <footer class="site-footer"><p class="legal">%s</p></footer></body></html>
                """.formatted(String.join("</p><p class='text'>", body), COMMENT, CREDIT));
        return ParagraphClassifier.of(model).anyTopic().classify(page).stream()
                .filter(verdict -> verdict.decision() != Decision.DROP)
                .map(verdict -> page.article().text(verdict.paragraph()))
                .toList();
    }

    @Test
    void labelsCorrectTheMarkupModel() {
        assertThat(kept(taught, NOTICE)).containsAll(STORY).contains(CREDIT).doesNotContain(NOTICE, COMMENT);
    }

    @Test
    void learnedWordsApplyToAVariant() {
        String variant = NOTICE.replace("The Meridian", "The independent Meridian");

        assertThat(kept(taught, variant)).containsAll(STORY).doesNotContain(variant);
    }

    @Test
    void correctionOfAnEarlierReleaseLeavesTheMarkupModelAlone() {
        ModelImpl earlier = FeatureWeights.of(
                        ModelImpl.of(ParagraphClassifier.builtIn().model()).keepUnrelated())
                .fineTuned(ModelImpl.of(taught).engine().fineTuning().orElseThrow())
                .orElseThrow();

        assertThat(earlier.metadata().options().usesMarkup()).isFalse();
        assertThat(kept(earlier.withBuiltInMarkup(), NOTICE)).contains(NOTICE).doesNotContain(CREDIT);
    }

    @Test
    void onlyTheUsersThresholdAppliesToMarkup() {
        Model byUser = taught.withDropThreshold(1);
        Model byFineTuning = NetworkModel.of(byUser)
                .withParts(parts -> parts.plus(PageTuning.of(List.of(), List.of(), OptionalDouble.of(1))));

        assertThat(kept(byUser, NOTICE)).contains(COMMENT);
        assertThat(kept(byFineTuning, NOTICE)).doesNotContain(COMMENT);
    }
}
