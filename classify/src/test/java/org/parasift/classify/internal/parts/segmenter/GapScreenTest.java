package org.parasift.classify.internal.parts.segmenter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.BuiltInParts;
import org.parasift.classify.internal.text.units.Segment;

class GapScreenTest {
    private static final String STORY =
            "The two foreign ministers met for six hours in Lima and agreed to send joint patrols to the crossing.";
    private static final Segmenter SEGMENTER = BuiltInParts.segmenter();

    private final GapScreen screen = new GapScreen(SEGMENTER.gaps(), SEGMENTER.margins(), 12, 1500);

    private static List<Segment> divide(String text, boolean screens) {
        return new ParagraphDivider(
                        SEGMENTER.gaps(),
                        SEGMENTER.margins(),
                        BuiltInParts.detector().englishCheck(),
                        screens)
                .divide(text, Segment.whole(0, text.length()), 100_000, (end, next) -> true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ADVERTISEMENT %s",
                "ADVERTISEMENT%s",
                "Ana Vega / Getty Images %s",
                "%s\u00a0Follow us on Twitter for the latest news.",
                "%s (AP Photo/Ana Vega)",
                "%s (Photo: Ana Vega/Getty Images)",
                "%s READ NEXT: Ten beaches to visit this summer",
                "Story Continued Below %s",
                "%sSign up for our daily newsletter.",
                "%s   Follow us on Twitter for the latest news.",
                "“%s” Follow us on Twitter for the latest news.",
                "\"%s\" Follow us on Twitter for the latest news.",
                "%1$s%1$s%1$s%1$s"
            })
    void aScreenedParagraphHasTheSameSegments(String frame) {
        String text = frame.formatted(STORY);
        assertThat(divide(text, true)).isEqualTo(divide(text, false)).hasSizeGreaterThan(1);
    }

    @Test
    void mostOrdinaryParagraphsDoNotPass() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("../seeds/000_e9ef81e98f718a95.txt")).stream()
                .filter(line -> line.length() > 100)
                .toList();
        assertThat(lines.stream().filter(screen::mayNeedDivision)).hasSizeLessThan(lines.size() / 10 + 1);
    }

    @Test
    void aClosingQuoteIsNotAGluedSentence() {
        assertThat(screen.mayNeedDivision("The minister said that \"the talks have failed.\" He left at once."))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"talks", "“We", "don’t", "2,400", "Zürich,", "(AP)", "Киев."})
    void aWordHasTheHashThatTheModelKnows(String word) {
        Words words = new Words();
        words.open(word, 0, word.length());
        long hash = 0;
        for (int i = 0; i < word.length(); i++) {
            hash = Words.append(hash, word.charAt(i));
        }
        assertThat(hash).isEqualTo(words.hash(0));
    }

    @Test
    void noiseNeitherFailsNorHidesGluedSentences() {
        List<String> parts = List.of(" ", " ", ".", "?", "。", "“", "”", "A", "b", "[", "](", ")", "\u00a0", "\n", "😀");
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            String noise = random.ints(random.nextInt(30), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            for (String text : List.of(noise, "x".repeat(1499 - noise.length()) + noise)) {
                assertThatCode(() -> screen.mayNeedDivision(text))
                        .as("seed %d", seed)
                        .doesNotThrowAnyException();
            }
            assertThat(screen.mayNeedDivision(noise + " The talks ended.Sign up. " + noise))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }
}
