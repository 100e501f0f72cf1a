package org.parasift.train.internal.doubt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.text.Article;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.text.Sketches;

class DoubtfulRowsTest {
    private record Row(int position, int text, double margin) {}

    private static ArticleContext text(String... paragraphs) {
        return ArticleContext.of(Article.of("", List.of(paragraphs)));
    }

    @Test
    void equalsSortingAllRowsAndDroppingRepetitions() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            List<Row> rows = IntStream.range(0, 200)
                    .mapToObj(i -> new Row(i, random.nextInt(40), random.nextInt(30)))
                    .toList();
            DoubtfulRows<Row> selection = new DoubtfulRows<>(Map.of(), List.of(), 1 + seed);
            rows.forEach(row -> selection.offer(
                    row, text((row.position() % 2 == 0 ? "Text " : "text") + row.text()), row.margin()));
            Set<Integer> seen = new HashSet<>();
            List<Row> expected = rows.stream()
                    .sorted(Comparator.comparingDouble(Row::margin))
                    .filter(row -> seen.add(row.text()))
                    .limit(1 + seed)
                    .toList();
            assertThat(selection.rows()).as("seed " + seed).isEqualTo(expected);
        }
    }

    @Test
    void aTextWithOtherFeaturesIsNoRepetition() {
        DoubtfulRows<String> selection = new DoubtfulRows<>(Map.of(), List.of("desk"), 5);
        for (String row : List.of("sport 1", "world 2", "sport 3")) {
            ArticleInput input = text("A draw").withColumns(() -> Map.of("desk", row.split(" ", -1)[0], "id", row));
            selection.offer(row, input, 1);
        }
        assertThat(selection.rows()).containsExactly("sport 1", "world 2");
    }

    @Test
    void theParagraphsOfTrainingArticlesAreSkipped() {
        ArticleInput known = text("Negotiators met in Geneva on Monday to discuss a ceasefire.", "Share this article");
        ArticleInput other = text("The central bank has raised its rates for the third time.", "Read more");
        String sketches = Sketches.of(List.of(known.article())).toString();
        DoubtfulRows<String> selection = new DoubtfulRows<>(Map.of(TrainedOn.SKETCHES, sketches), List.of(), 5);
        selection.offer("known", known, 1, 0);
        selection.offer("other", other, 1, 1);
        assertThat(selection.rows()).containsExactly("other");
    }
}
