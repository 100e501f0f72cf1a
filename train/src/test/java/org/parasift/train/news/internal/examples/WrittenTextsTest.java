package org.parasift.train.news.internal.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.parasift.train.corpus.Example;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsFolds;

class WrittenTextsTest {
    private static final Path LABELS = Path.of(System.getProperty("parasift.root", ".."), "train", "labels");

    private final TreeMap<String, String> hashes = new TreeMap<>();

    @Test
    void everyKindHasAFileWhosePlaceholdersCanBeFilled() throws IOException {
        List<Example> rows = WrittenTexts.read(LABELS, hashes);
        assertThat(hashes).hasSize(WrittenTexts.values().length);
        SplittableRandom random = new SplittableRandom(1);
        assertThat(rows)
                .allSatisfy(row -> assertThat(Phrases.fill(row.text(), random)).doesNotContain("{", "}"));
    }

    @Test
    void crossValidationHoldsOutSomeParagraphsOfEveryKindInEveryFold() throws IOException {
        List<Example> rows = WrittenTexts.read(LABELS, hashes);
        NewsData data = new NewsData(List.of(), rows, List.of(), List.of(), Set.of(), Map.of(), Set.of(), hashes);
        NewsFolds folds = NewsFolds.bySite(data, 5, 1);
        for (int fold = 0; fold < folds.folds(); fold++) {
            NewsData heldOut = data.with(List.of(), folds.pages(fold), List.of(), List.of());
            for (WrittenTexts kind : WrittenTexts.values()) {
                assertThat(WrittenTexts.in(heldOut.pages(), kind))
                        .isNotEmpty()
                        .doesNotContainAnyElementsOf(
                                WrittenTexts.in(folds.train(fold).pages(), kind));
            }
        }
    }
}
