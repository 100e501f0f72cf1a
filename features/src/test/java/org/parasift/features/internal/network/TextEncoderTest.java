package org.parasift.features.internal.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tailoring;
import org.parasift.token.Tokenizer;

class TextEncoderTest {
    private static final List<String> PARTS =
            List.of("Border ", "talks ", "NATO ", "12:30 ", ". ", "“", "国", "ภาษา", "😀", "-", " ", "x".repeat(40));

    private static TextEncoder encoder() {
        Random random = new Random(1);
        float[][] vectors = new float[2][32];
        for (float[] vector : vectors) {
            for (int i = 0; i < vector.length; i++) {
                vector[i] = (float) random.nextGaussian();
            }
        }
        IdfTable weights =
                IdfTable.of(new long[] {Subwords.key("▁border"), Subwords.key("▁talks")}, new float[] {1, 1});
        return new TextEncoder(new SubwordVectors(weights, QuantizedRows.of(2, 32, 2, row -> vectors[row])));
    }

    private static TextEncoder encode(TextEncoder encoder, boolean otherLanguage, String... units) {
        return encode(encoder, new AnalyzedPage(), Tokenizer.standard(), otherLanguage, units);
    }

    private static TextEncoder encode(
            TextEncoder encoder, AnalyzedPage page, Tokenizer tokenizer, boolean otherLanguage, String... units) {
        List<Paragraph> paragraphs = new ArrayList<>();
        for (int i = 0, start = 0; i < units.length; start += units[i++].length() + 1) {
            paragraphs.add(new Paragraph(i, 0, start, start + units[i].length()));
        }
        page.open(new Article("", String.join("\n", units), paragraphs), tokenizer);
        encoder.clear(otherLanguage);
        for (int i = 0; i < units.length; i++) {
            encoder.add(page, i);
        }
        encoder.finish(Long.MAX_VALUE);
        return encoder;
    }

    private static String[] randomText(Random random) {
        String[] units = new String[1 + random.nextInt(1 << random.nextInt(9))];
        for (int i = 0; i < units.length; i++) {
            StringBuilder unit = new StringBuilder(PARTS.get(random.nextInt(PARTS.size())));
            int kinds = 1 + random.nextInt(PARTS.size());
            for (int left = random.nextInt(1 << random.nextInt(13)); left > 0; left--) {
                unit.append(PARTS.get(random.nextInt(kinds)));
            }
            units[i] = unit.toString();
        }
        return units;
    }

    @Test
    void everyInputIsBoundedAndIndependentOfEarlierTexts() {
        TextEncoder reused = encoder();
        AnalyzedPage page = new AnalyzedPage();
        for (int seed = 0; seed < 40; seed++) {
            String[] text = randomText(new Random(seed));
            encode(reused, page, Tokenizer.standard(), seed % 2 == 0, text);
            // The encoder cannot use the tokens of this tokenizer, and finds its own.
            Tokenizer tailored = Tokenizer.with(Set.of(Tailoring.HYPHEN));
            TextEncoder fresh = encode(encoder(), new AnalyzedPage(), tailored, seed % 2 == 0, text);
            for (int i = 0; i < text.length; i++) {
                float[] numbers = reused.unit(i).numbers();
                assertThat(numbers).as("seed %d", seed).isEqualTo(fresh.unit(i).numbers());
                for (int input = 0; input < numbers.length; input++) {
                    if (!(Math.abs(numbers[input]) <= 8)) {
                        throw new AssertionError("seed " + seed + ": input " + input + " is " + numbers[input]);
                    }
                }
                assertThat(reused.unit(i).bagEnd(EncodedUnit.SHAPES)).isLessThanOrEqualTo(210);
            }
        }
    }

    @Test
    void aCopyIsRecognizedButNotARowWithOtherFigures() {
        TextEncoder encoder = encode(encoder(), false, "Border talks: 12", "Border talks: 13", "Border talks: 12.");
        assertThat(List.of(0, 1, 2))
                .map(unit -> encoder.unit(unit).numbers()[Input.REPETITION_EQUAL_BEFORE.ordinal()])
                .containsExactly(0f, 0f, 1f);
    }

    @Test
    void onlyAUnitThatSharesWordsHasCohesion() {
        TextEncoder encoder = encode(encoder(), false, "Border talks", "Pasta recipes", "talks at the border");
        assertThat(encoder.unit(0).numbers()[Input.COHESION_ANYWHERE.ordinal()]).isGreaterThan(1.9f);
        assertThat(encoder.unit(1).numbers()[Input.COHESION_ANYWHERE.ordinal()]).isZero();
    }
}
