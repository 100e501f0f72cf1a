package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Tests the built-in model on text whose line breaks are missing or misplaced. */
class SegmentsTest {
    private static final List<String> STORY = List.of(
            "Peru and Ecuador reopened their border bridge on Monday, eleven days after soldiers had closed it in a dispute over smuggled fuel.",
            "The two foreign ministers met for six hours in Lima and agreed to send joint patrols to the crossing by the end of the month.",
            "\"Nobody gains from a closed frontier,\" said Dr. Ana Ruiz, who advises the government in Quito on trade with its neighbours.",
            "The countries fought a brief war in 1995 and signed a peace treaty three years later, with the U.S. and Brazil as guarantors.");
    private static final String PROMPT = "Sign up for our free newsletter to get the latest news in your inbox.";
    private static final String NOTICE = "Copyright 2026 Example News. All rights reserved.";
    private static final String FLATTENED = join(" ", STORY, PROMPT, NOTICE);

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn().anyTopic();

    private static String join(String separator, List<String> story, String... more) {
        return Stream.concat(story.stream(), Stream.of(more)).collect(Collectors.joining(separator));
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "  ", "", "\\n", "\\r\\n", "\\n\\n", " NEWLINE_CHAR NEWLINE_CHAR "})
    void removesBoilerplateFromAnArticleOnOneLine(String separator) {
        CleanedArticle result = cleaner.clean(join(separator, STORY, PROMPT, NOTICE));
        assertThat(result.text()).isEqualTo(join(separator, STORY));
        assertThat(result.text(0)).isEqualTo(result.text());
        assertThat(result.verdicts()).singleElement().matches(line -> line.decision() != Decision.DROP);
        assertThat(result.removedCount()).isZero();
        assertThat(result.removed())
                .hasSize(result.removedSegmentCount())
                .noneMatch(span -> span.reason().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PROMPT,
                "Read more: Five things to know about the new grain deal",
                "(Reporting by Ana Ruiz; Editing by Tom Berg)",
                "Follow us on Twitter and Facebook."
            })
    void removesATailFromAParagraph(String tail) {
        List<String> lines = new ArrayList<>(STORY);
        lines.set(3, STORY.get(3) + " " + tail);
        assertThat(cleaner.clean(join("\n", lines)).text()).isEqualTo(join("\n", STORY));
    }

    @Test
    void anOrdinaryArticleHasOneSegmentPerLine() {
        CleanedArticle result = cleaner.clean(join("\n", STORY, PROMPT));
        assertThat(result.segments()).isEqualTo(result.verdicts());
    }

    @Test
    void wholeLinesRemovesNothingInsideALine() {
        CleanedArticle result = cleaner.wholeLines().clean(FLATTENED + "\n" + PROMPT);
        assertThat(result.text().strip()).isEqualTo(FLATTENED);
        assertThat(result.segments()).isEqualTo(result.verdicts());
    }

    @Test
    void aHigherDropThresholdAlsoKeepsSegments() {
        assertThat(cleaner.dropThreshold(1).clean(FLATTENED).text()).isEqualTo(FLATTENED);
    }

    @Test
    void phraseRulesApplyToTheirSegmentsOnly() {
        CleanedArticle result =
                cleaner.drop("joint patrols").keep("free newsletter").clean(FLATTENED);
        assertThat(result.text()).isEqualTo(join(" ", List.of(STORY.get(0), STORY.get(2), STORY.get(3), PROMPT)));
        assertThat(result.removed().get(0).reason()).isEqualTo("phrase: joint patrols");
    }

    @Test
    void aPhraseAcrossTwoSegmentsAppliesToBoth() {
        assertThat(cleaner.drop("smuggled fuel the two").clean(FLATTENED).text())
                .isEqualTo(join(" ", STORY.subList(2, 4)));
    }

    @Test
    void aLineWhoseSegmentsAreAllDroppedByPhrasesIsRemovedWhole() {
        CleanedArticle result = cleaner.drop("the", "and").clean(FLATTENED);
        assertThat(result.isRemoved(0)).isTrue();
        assertThat(result.removed()).singleElement().matches(span -> span.text().equals(FLATTENED));
    }

    @Test
    void keepAtLeastCountsSegments() {
        CleanedArticle result = cleaner.keepAtLeast(0.95).clean(FLATTENED);
        assertThat(result.outcome()).isEqualTo(Outcome.KEPT_WHOLE);
        assertThat(result.text()).isEqualTo(FLATTENED);
    }

    @Test
    void theExplanationOfASegmentAddsUpToItsProbability() {
        Article article = ParagraphSplitter.split("", FLATTENED);
        ParagraphClassifier classifier = ParagraphClassifier.builtIn();
        List<Explanation> explanations = classifier.delegate().score(article).segmentExplanations();
        assertThat(explanations)
                .map(Explanation::verdict)
                .isEqualTo(classifier.delegate().score(article).segments());
        for (Explanation explanation : explanations) {
            double sum = explanation.reasons().stream()
                    .mapToDouble(Reason::contribution)
                    .sum();
            assertThat(1 / (1 + Math.exp(-sum))).isCloseTo(explanation.verdict().probability("spam"), within(1e-6));
        }
    }

    @Test
    void restoresLineBreaksWithoutSplittingAtAbbreviations() {
        Article restored =
                ParagraphClassifier.builtIn().delegate().restoreLineBreaks(ParagraphSplitter.split("", FLATTENED));
        assertThat(restored.text().lines())
                .startsWith(STORY.get(0), STORY.get(1))
                .contains(PROMPT);
        assertThat(restored.text()).contains(STORY);
    }

    @Test
    void aBackslashInOrdinaryTextIsNotALineBreak() {
        String text = join(
                "\n",
                STORY,
                "Investigators found the files in C:\\new\\reports on a ministry laptop, the police said.");
        assertThat(cleaner.clean(text).segments()).hasSize(STORY.size() + 1);
    }

    @Test
    void splitsOtherLanguagesAtSentencePunctuation() {
        List<String> story = List.of(
                "Perú y Ecuador reabrieron el lunes el puente de Huaquillas, cerrado desde hacía once días por una disputa fronteriza.",
                "Lima acusa a Quito de tolerar el contrabando de combustible en la frontera, algo que el gobierno ecuatoriano niega.",
                "Los dos países libraron una breve guerra en 1995 y firmaron la paz tres años después, con la mediación de Brasil.");
        String text =
                join(" ", story, "Suscríbete a nuestro boletín y recibe cada mañana las noticias más importantes.");
        assertThat(StoredNetwork.cleaner()
                        .anyTopic()
                        .dropThreshold(0.5)
                        .clean(text)
                        .text())
                .isEqualTo(join(" ", story));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The deal was first reported by␊Reuters␊, which cited two officials.",
                "It was signed by President␊Ana Ruiz␊on Monday.",
                "A smuggling group known as␊**[Grey Heron](https://example.org/a)**␊has used the bridge for years.",
                "The foreign ministry␊[said](https://example.org/a)␊in a statement that trade would resume.",
                "They later met the U.S.␊envoy in Doha."
            })
    void aSentenceBrokenOverLinesIsDecidedAsOne(String sentence) {
        String text = join("\n", STORY.subList(0, 2), sentence.replace('␊', '\n'), STORY.get(3));
        CleanedArticle result = cleaner.clean(text);
        assertThat(result.text()).isEqualTo(text);
        List<Verdict> broken = result.verdicts().subList(2, result.verdicts().size() - 1);
        assertThat(broken)
                .allMatch(line -> line.basis() == Basis.JOINED_LINES
                        && line.probability() == broken.get(0).probability());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The banner read \"Sign up now! Subscribe to our newsletter! Click here!\" according to the police.",
                "The study was written by Prof. Anna Berg, Reuters Institute, Oxford.",
                "The ministers will meet again in Palo Alto, Calif. Sept. 12, 2030 at 10 a.m. ET",
                "The photo was first published by Yahoo! News and Getty Images.",
                "Physicists write the neutrino as $\\nu$ and the gradient as $\\nabla$"
            })
    void aSentenceLiesInOneSegment(String sentence) {
        for (String separator : List.of(" ", "\n")) {
            String text = join(separator, STORY) + " " + sentence;
            CleanedArticle result = cleaner.clean(text);

            // One segment gets one decision, and the behaviour tests check that it is to keep the sentence.
            assertThat(result.segments())
                    .map(segment -> text.substring(
                            segment.paragraph().start(), segment.paragraph().end()))
                    .last()
                    .asString()
                    .endsWith(sentence);
            assertThat(result.text()).isIn(join(separator, STORY), text);
        }
    }

    @Test
    void aDividedLineThatHeadsATableHasNoOverlappingSegments() {
        String header = join(" ", STORY) + " Sign up for our newsletter now. " + join(" ", STORY) + " | a | b |";
        String text = header + "\n|---|---|\n| " + join(" ", STORY) + " | x |";
        List<Verdict> segments = cleaner.clean(text).segments();
        assertThat(segments).hasSizeGreaterThan(1);
        for (int i = 1; i < segments.size(); i++) {
            assertThat(segments.get(i).paragraph().start())
                    .isGreaterThanOrEqualTo(segments.get(i - 1).paragraph().end());
        }
    }

    @Test
    void aTextThatIsOnlyAnImageGetsTheResultOfItsLine() {
        assertThat(ParagraphClassifier.builtIn().classifyText("![](a.png)").decision())
                .isEqualTo(Decision.DROP);
    }

    @Test
    void aPhraseAppliesToAllLinesOfABrokenSentenceButToOneRowOfATable() {
        String sentence = "The minister said in a post on\nTwitter\nthat the bridge was open.";
        String table = "| Source | Posts |\n| Telegram | 40 |";
        String text = join("\n", STORY, sentence, table, "| Twitter | 85 |");
        assertThat(cleaner.drop("twitter")
                        .keep("telegram", "source")
                        .clean(text)
                        .text()
                        .strip())
                .isEqualTo(join("\n", STORY, table));
    }

    @Test
    void aParagraphThatContainsLineBreaksIsNotDivided() {
        Article whole = Article.of("", List.of(join("\n", STORY, PROMPT, NOTICE)));
        assertThat(cleaner.clean(whole).segments()).hasSize(1);
    }

    @Test
    void theRemovedSpansRestoreAnyTextAndAgreeWithTheLines() {
        List<String> parts = new ArrayList<>(STORY);
        parts.addAll(List.of(
                PROMPT,
                NOTICE,
                "Advertisement",
                "Photo: AFP",
                "😀",
                "\u200b",
                "[a](b",
                "他说。",
                "\\",
                "\"",
                "| 1 | 2 |"));
        List<String> separators =
                List.of(" ", " ", " ", "", "  ", "\t", "\n", "\r\n", "\n\n", "\\n", "\\n", "NEWLINE_CHAR");
        int segments = 0;
        for (int seed = 0; seed < 400; seed++) {
            Random random = new Random(seed);
            String text = IntStream.range(0, random.nextInt(16))
                    .mapToObj(i ->
                            parts.get(random.nextInt(parts.size())) + separators.get(random.nextInt(separators.size())))
                    .collect(Collectors.joining());
            CleanedArticle result = (seed % 3 == 0 ? cleaner.drop("peace treaty") : cleaner).clean(text);
            StringBuilder restored = new StringBuilder(result.text());
            result.removed().forEach(span -> restored.insert(span.start(), span.text()));
            assertThat(restored).as("seed %d", seed).hasToString(text);
            for (int line = 0; line < result.verdicts().size(); line++) {
                assertThat(result.text(line).isEmpty()).as("seed %d", seed).isEqualTo(result.isRemoved(line));
                assertThat(result.text()).as("seed %d", seed).contains(result.text(line));
            }
            segments += result.removedSegmentCount();
        }
        assertThat(segments).isGreaterThan(50);
    }
}
