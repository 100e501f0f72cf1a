package org.parasift.train.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;

class SamplingUnitsTest {
    @TempDir
    Path folder;

    @Test
    void articlesAreTheUnitsAndCopiesOneOfThem() throws IOException {
        Corpus corpus = corpus("", "");
        SamplingUnits units = SamplingUnits.of(corpus);
        assertThat(units.name()).isEqualTo("article");
        assertThat(units.count(corpus.counted())).isEqualTo(7);
        assertThat(units.unitOf().get("a0")).isEqualTo(units.unitOf().get("a7"));
    }

    @Test
    void oneSiteIsNoUnitTwoAre() throws IOException {
        assertThat(SamplingUnits.of(corpus("one.org", "one.org")).name()).isEqualTo("article");
        Corpus corpus = corpus("one.org", "two.org");
        SamplingUnits units = SamplingUnits.of(corpus);
        assertThat(units.name()).isEqualTo("site");
        // a0 is of one site, its copy a7 of the other
        assertThat(units.count(corpus.counted())).isEqualTo(1);
        assertThat(SamplingUnits.of(corpus, false).count(corpus.counted())).isEqualTo(7);
        Corpus apart = corpus.without(Set.of("a7"));
        assertThat(SamplingUnits.of(apart).count(apart.counted())).isEqualTo(2);
    }

    /** Eight articles above one footer, the last a copy of the first; sites by turns. */
    private Corpus corpus(String even, String odd) throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,site,text\n");
        for (int i = 0; i < 8; i++) {
            String site = i % 2 == 0 ? even : odd;
            rows.append("a" + i + ",0,on-topic," + site + "," + words(i % 7, 40) + "\n");
            rows.append("a" + i + ",1,spam," + site + "," + words(99, 30) + "\n");
        }
        return CorpusReader.readCsv(Files.writeString(folder.resolve("rows.csv"), rows), CsvColumns.USUAL);
    }

    private static String words(int seed, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "w" + seed + "x" + i * i % 97)
                .collect(Collectors.joining(" "));
    }
}
