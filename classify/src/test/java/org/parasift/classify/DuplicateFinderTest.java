package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DuplicateFinderTest {
    private static final int TEXTS = 1000;

    private final DuplicateFinder<Integer> finder = new DuplicateFinder<>();

    /** A text of n + 4 words has n 5-grams, so a prefix has a known similarity to it. */
    @ParameterizedTest
    @ValueSource(ints = {20, 100, 400})
    @Tag("slow")
    @Tag("ci")
    void textsMatchAtASimilarityOfNineTenthsButNotOneHalf(int shingles) {
        assertThat(countMarked(i -> words(i, shingles + 4))).isZero();
        assertThat(countMarked(i -> words(i, shingles / 2 + 4))).isZero();
        assertThat(countMarked(i -> words(i, shingles * 9 / 10 + 4))).isGreaterThan(990);
    }

    @Test
    void copiesAreFoundAmongTextsFromOneTemplate() {
        String template = words(-1, 79);
        assertThat(countMarked(i -> template + words(i, 25))).isZero();
        assertThat(countMarked(i -> template + words(i, 15))).isGreaterThan(980);
    }

    @Test
    void exactCopiesAreFoundAmongCombinationsOfAFewSentences() {
        IntFunction<String> report = i -> IntStream.range(0, 10)
                .mapToObj(sentence -> words(2 * sentence + ((i >> sentence) & 1), 10))
                .collect(Collectors.joining());
        assertThat(countMarked(report)).isLessThan(TEXTS);
        assertThat(countMarked(report)).isEqualTo(TEXTS);
    }

    @Test
    void allCopiesNameTheFirst() {
        finder.add(0, words(0, 100));
        for (int i = 1; i < TEXTS; i++) {
            assertThat(finder.add(i, words(0, 100) + words(i, i % 3))).contains(0);
        }
    }

    @Test
    void anEditionMatchesTheOneBeforeItEvenIfThatIsADuplicate() {
        finder.add(100, words(0, 100));
        for (int length = 105; length < 300; length += 5) {
            assertThat(finder.add(length, words(0, length)).orElseThrow()).isGreaterThan(length / 2);
        }
    }

    @Test
    void caseLineBreaksAndPunctuationAreIgnored() {
        finder.add(0, "Peru's envoy said: \"We will reopen the border bridge on Monday.\"");
        assertThat(finder.add(1, "PERU’S ENVOY SAID\n\nWe will reopen the border bridge, on Monday"))
                .contains(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The U.S. envoy won't meet the U.N.'s team of 1,200 at 9 a.m. on Monday in Lima",
                "The US envoy won&#8217;t meet the UN&amp;rsquo;s team of&nbsp;1200 at 9 am on Monday in Lima",
                "The [US](https://a.example/us) envoy won't meet the **UN**'s team of 1200 at 9 am on Monday in Lima",
                "The US <a href='/envoy'>envoy</a> won't meet the UN's <em>team</em> of 1200 at 9 am on Monday in Lima"
            })
    void markupAndAbbreviationsDoNotHideACopy(String copy) {
        finder.add(0, "The US envoy won't meet the UN's team of 1200 at 9 am on Monday in Lima");
        assertThat(finder.add(1, copy)).contains(0);
    }

    @ParameterizedTest
    @CsvSource({"一, 500", "ぁ, 80", "ก, 46", "ក, 33"})
    void scriptsWithoutSpacesAreComparedByCharacter(char first, int letters) {
        String text = new SplittableRandom(1)
                .ints(400, first, first + letters)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        finder.add(0, text.substring(0, 300));
        assertThat(finder.add(1, text.substring(3, 303))).contains(0);
        assertThat(finder.add(2, text.substring(110))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n", "* * *", "This story will be updated as soon as possible.", "本文将持续更新，请稍后再看。"})
    void veryShortTextsMatchNothing(String text) {
        assertThat(countMarked(i -> text)).isZero();
    }

    private int countMarked(IntFunction<String> texts) {
        int marked = 0;
        for (int i = 0; i < TEXTS; i++) {
            marked += finder.add(i, texts.apply(i)).isPresent() ? 1 : 0;
        }
        return marked;
    }

    private static String words(int seed, int count) {
        return new SplittableRandom(seed)
                .ints(count, 0, 50_000)
                .mapToObj(word -> "w" + word + " ")
                .collect(Collectors.joining());
    }
}
