package org.parasift.train.internal.summary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;

class BaseComparisonTest {
    @Test
    void largeTableIsNotScoredWithTheBuiltInModel() throws IOException {
        Corpus small = table(2);
        var predictions = Prediction.of(ParagraphClassifier.builtIn(), small.labels(), small.counted());
        Scores scores = Scores.of(small.labels(), predictions, 1, Intervals.NONE);

        assertThat(BaseComparison.withBuiltIn(small, scores)).isPresent();
        assertThat(BaseComparison.withBuiltIn(table(20_001), scores)).isEmpty();
    }

    private static Corpus table(int rows) throws IOException {
        String csv = "text,label\nTalks resume in Geneva,on-topic\n" + "Subscribe now,spam\n".repeat(rows - 1);
        return CorpusReader.read(
                new ByteArrayInputStream(csv.getBytes(UTF_8)), "table.csv", CorpusOptions.of(CsvColumns.USUAL));
    }
}
