package org.parasift.train.news.internal.knowledge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.train.internal.settings.Settings;

class PmiMatrixTest {
    private static final int WORDS = 60;

    /** Whether a word has anything in common with any other. */
    private static boolean isKnown(int word, int[]... paragraphs) {
        float[] place = PmiMatrix.of(List.<int[][]>of(paragraphs), WORDS, Settings.defaults())
                .columnVectors(8, 1)[word];
        return IntStream.range(0, place.length).anyMatch(d -> Math.abs(place[d]) > 1e-6);
    }

    @Test
    void wordsOfAParagraphAreNearEachOther() {
        assertThat(isKnown(0, new int[] {0, 1}, new int[] {2, 3})).isTrue();
    }

    @Test
    void thoseOfTwoParagraphsAreNot() {
        assertThat(isKnown(0, new int[] {0}, new int[] {1}, new int[] {2, 3})).isFalse();
    }

    @Test
    void aWordIsNotNearItself() {
        assertThat(isKnown(0, new int[] {0, 0, 0}, new int[] {2, 3})).isFalse();
    }

    /**
     * Word 0 stands near word 1 twice and near word 2 once. With M their mutual information the places are P with (P P')² =
     * M' M, and the two columns of word 1 and 2 are alike.
     */
    @Test
    void rareNeighboursCountForLess() {
        double sum = Math.pow(3, 0.75) + Math.pow(2, 0.75) + 1;
        double ofOneToNone = Math.log(2 * sum / (Math.pow(2, 0.75) * 3));
        double ofTwoToNone = Math.log(sum / 3);
        double ofNoneToBoth = Math.log(sum / Math.pow(3, 0.75));
        float[][] places = PmiMatrix.of(List.<int[][]>of(new int[][] {{0, 1}, {1, 0}, {0, 2}}), 3, Settings.defaults())
                .columnVectors(2, 1);
        assertThat(square(places[0])).isCloseTo(Math.hypot(ofOneToNone, ofTwoToNone), within(1e-5));
        assertThat(square(places[1])).isCloseTo(ofNoneToBoth / Math.sqrt(2), within(1e-5));
        assertThat(square(places[2])).isCloseTo(ofNoneToBoth / Math.sqrt(2), within(1e-5));
    }

    private static double square(float[] place) {
        double sum = 0;
        for (float number : place) {
            sum += number * number;
        }
        return sum;
    }

    @Test
    void wordsAreNearUpToFifteenPlaces() {
        assertThat(differ(14)).isTrue();
        assertThat(differ(15)).isFalse();
    }

    @Test
    void ofTooLongTextsEverySecondArticleIsLookedAt() {
        List<int[][]> articles =
                List.of(new int[][] {{0, 1}}, new int[][] {{2, 3}, new int[PmiMatrix.MAX_WORDS]}, new int[][] {{4, 5}});
        float[][] places = PmiMatrix.of(articles, WORDS, Settings.defaults()).columnVectors(8, 1);
        assertThat(square(places[0])).isPositive();
        assertThat(square(places[2])).isZero();
        assertThat(square(places[4])).isPositive();
    }

    /**
     * Two words with a number of others between them, each of which is near both: as long as the two are not near each
     * other they lie in the same place.
     */
    private static boolean differ(int between) {
        int[] paragraph = IntStream.rangeClosed(9, 10 + between).toArray();
        float[][] places = PmiMatrix.of(List.<int[][]>of(new int[][] {paragraph, {2, 3}}), WORDS, Settings.defaults())
                .columnVectors(8, 1);
        int last = 10 + between;
        return IntStream.range(0, places[9].length).anyMatch(d -> Math.abs(places[9][d] - places[last][d]) > 1e-3);
    }
}
