package org.parasift.train.internal.finetune;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/** Fine-tunes the built-in model on labels that tempt it to drop story text. */
@Tag("slow")
@Tag("ci")
class StoryKeepingTest {
    private static final Model BASE = ParagraphClassifier.builtIn().model().anySubject();

    private static final List<String> GERMAN = List.of(
            "Die Außenminister beider Länder haben am Montag über die Grenze verhandelt, teilte die Regierung mit.",
            "Nach Angaben der Regierung soll die Brücke an der Grenze in der kommenden Woche wieder geöffnet werden.",
            "Die Opposition kritisierte die Regierung und forderte, dass die Armee an der Grenze bleiben soll.");

    private static final String NOTICE =
            "Die Angaben der Beteiligten ließen sich zunächst nicht unabhängig überprüfen.";

    private static List<Example> labelled(String id, List<String> story, List<String> spam) {
        List<String> lines = new ArrayList<>(story);
        lines.addAll(spam);
        Article article = Article.of(id, lines);
        return IntStream.range(0, lines.size())
                .mapToObj(p -> new Example(article, p, p < story.size() ? "on-topic" : "spam", "", Sure.YES, "", 0))
                .toList();
    }

    private static String clean(Model model, List<String> lines) {
        return ArticleCleaner.of(ParagraphClassifier.of(model))
                .clean(Article.of("", lines))
                .text()
                .strip();
    }

    private static List<String> briefs() throws IOException {
        return Pattern.compile("\"text\": \"([^\"\\\\]+)\"")
                .matcher(Files.readString(Path.of("../builder/labels/synthetic/briefs.jsonl")))
                .results()
                .map(match -> match.group(1))
                .limit(200)
                .toList();
    }

    /** With two copies, the appended text recurs like a site's notice. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anAppendedArticleDoesNotTeachThatNewsIsSpam(int copies) throws IOException {
        List<String> briefs = briefs();
        List<Example> rows = new ArrayList<>();
        for (int copy = 0; copy < copies; copy++) {
            rows.addAll(labelled("a" + copy, briefs.subList(copy, copy + 1), briefs.subList(10, 110)));
        }
        Model tuned = new FineTuner(BASE, 1).fit(rows);
        assertThat(Integer.parseInt(tuned.manifest().getOrDefault(FineTuner.LEFT_OUT, "0")))
                .isGreaterThan(50 * copies);
        for (String brief : briefs.subList(110, 200)) {
            assertThat(clean(tuned, List.of(brief))).isEqualTo(clean(BASE, List.of(brief)));
        }
    }

    @Test
    void aNoticeThatRecursIsLearnedInAnotherLanguage() {
        List<Example> rows = new ArrayList<>();
        for (int i = 0; i < GERMAN.size(); i++) {
            rows.addAll(labelled("a" + i, List.of(GERMAN.get(i), GERMAN.get((i + 1) % 3)), List.of(NOTICE)));
        }
        List<String> article = List.of(GERMAN.get(0), GERMAN.get(2), NOTICE);
        assertThat(clean(BASE, article)).contains(NOTICE);
        assertThat(clean(new FineTuner(BASE, 1).fit(rows), article))
                .contains(GERMAN.get(0), GERMAN.get(2))
                .doesNotContain(NOTICE);
    }

    @Test
    void theThresholdRisesUntilLabelledStoryIsKept() {
        List<Example> rows = new ArrayList<>();
        List<String> article = List.of(GERMAN.get(0), GERMAN.get(1), NOTICE);
        for (int i = 0; i < 40; i++) {
            rows.addAll(
                    i < 2
                            ? labelled("a" + i, article, List.of())
                            : labelled("a" + i, article.subList(0, 2), List.of(NOTICE)));
        }
        Model tuned = new FineTuner(BASE, 1).fit(rows);
        assertThat(tuned.policy().drop()).isGreaterThan(BASE.policy().drop());
        assertThat(clean(new FineTuner(BASE, 1).fitFold(rows, BASE.policy().drop()), article))
                .doesNotContain(NOTICE);
        assertThat(new FineTuner(BASE.withDropThreshold(0.6), 1)
                        .fit(rows)
                        .policy()
                        .drop())
                .as("a threshold that the user set")
                .isEqualTo(0.6);
    }
}
