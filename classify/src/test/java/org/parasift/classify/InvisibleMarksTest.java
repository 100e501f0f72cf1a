package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Invisible characters do not change predictions. */
class InvisibleMarksTest {
    private static final long SEED = Long.getLong("parasift.seed", 37);

    private static final String TEXT = """
            Café owners in São Paulo protest against tariffs

            SÃO PAULO (AP) - Dozens of café owners marched through São Paulo on Monday, saying 25% tariffs would ruin them.
            "We can't pay this," said José García, 41, who owns two cafés near the Praça da Sé.
            Read more: Café owners in São Paulo protest against tariffs
            The government in Brasília didn't comment. Its envoy, André Conceição, is due in Washington on 3 May.

            Sign up for our newsletter!
            Follow us on Facebook | Twitter | Instagram
            """;

    private static final String MARKS = "\u00AD\u200B\u200E\u200F\u202C\u2060\uFEFF";

    @Test
    void invisibleCharactersAndAccentFormsDoNotChangePredictions() {
        for (Model model : List.of(Models.articles(), Models.threeLabels(), Models.smoothed())) {
            requireSameVerdicts(ParagraphClassifier.of(model));
        }
    }

    @Test
    void builtInPredictionsAreUnchanged() {
        requireSameVerdicts(ParagraphClassifier.builtIn());
    }

    private static void requireSameVerdicts(ParagraphClassifier classifier) {
        SplittableRandom random = new SplittableRandom(SEED);
        List<String> expected = verdicts(classifier, TEXT);
        for (int run = 0; run < 60; run++) {
            String marked = marked(random, run);
            assertThat(verdicts(classifier, marked))
                    .as("seed %d, run %d", SEED, run)
                    .isEqualTo(expected);
        }
    }

    @Test
    void marksChangeNoFeature() {
        Model model = Models.trees();
        String marked = marked(new SplittableRandom(SEED), 0);
        Article article = ParagraphSplitter.split("a", marked);
        Extractor extractor = ModelImpl.of(model).engine().extractor();
        AnalyzedPage page = new AnalyzedPage();
        page.open(article, extractor.tokenizer());
        AnalyzedPage same = new AnalyzedPage();
        same.open(ParagraphSplitter.split("a", TEXT), extractor.tokenizer());
        for (int p = 0; p < article.paragraphs().size(); p++) {
            FeatureBuffer vector = new FeatureBuffer();
            FeatureBuffer clean = new FeatureBuffer();
            extractor.extract(page, p, vector);
            extractor.extract(same, p, clean);
            assertThat(keys(vector)).isEqualTo(keys(clean));
        }
    }

    private static List<Long> keys(FeatureBuffer vector) {
        return IntStream.range(0, vector.size()).mapToObj(vector::key).toList();
    }

    /**
     * Inserts marks next to visible characters, or only at line ends in every third run, and decomposes some accents.
     */
    private static String marked(SplittableRandom random, int run) {
        StringBuilder marked = new StringBuilder();
        for (int i = 0; i < TEXT.length(); i++) {
            String c = TEXT.substring(i, i + 1);
            marked.append(random.nextBoolean() ? Normalizer.normalize(c, Form.NFD) : c);
            boolean atEnd = !c.isBlank() && TEXT.charAt(i + 1) == '\n';
            if (atEnd || (!c.isBlank() && run % 3 > 0 && random.nextInt(12) == 0)) {
                marked.append(MARKS.charAt(random.nextInt(MARKS.length())));
            }
        }
        return marked.toString();
    }

    private static List<String> verdicts(ParagraphClassifier classifier, String text) {
        return classifier.classify(ParagraphSplitter.split("a", text)).stream()
                .map(verdict -> verdict.label() + " " + verdict.probability() + " " + verdict.decision())
                .toList();
    }
}
