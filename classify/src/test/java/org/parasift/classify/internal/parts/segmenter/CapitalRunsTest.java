package org.parasift.classify.internal.parts.segmenter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.internal.text.units.Segment;

class CapitalRunsTest {
    private static final String HEADLINE = "SENATOR SLAMS PENTAGON OVER DELAYED DRONE CONTRACT";
    private static final String PROSE =
            "Talks between the army and its rival ended on Sunday without a ceasefire, and the NATO envoy left the city. ";

    /** Each @ is the headline, and braces mark the runs. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '~', textBlock = """
        he said. {@} The army left.
        he said.{@}The army left.
        he said. {@}
        he said. {@: 'NO DEAL'} The army left.
        he said.{@: 'NO WAY'}The army left.
        he said. {REP. SMITH: @ IN U.S. BASES} The army left.
        he said: "We left." {@} "We stay," she said.
        he said: "We left."{@}"We stay," she said.
        he said: "We left. {@} "We are not coming back."
        he went to the U.S. {@} The army left.
        a tank. (KCNA via REUTERS) {@} The army left.
        he spoke on Nov. 20, 2019. {@} The army left.
        he said. {@} A woman left.
        he said. {@} A 2019 report said so.
        he said. {@} U.S. officials left.
        he said. {@} A NATO Council met.
        he said. {@} O'Neill left.
        he said. {@} US President Ames left.
        he said. {@} A UN Security Council envoy left.
        he said. {@ AND} ASEAN Secretary Ames left.
        he said. {@ AND WAR} The army left.
        he said. {@} Ames left.
        he said.{@} DEALFBI Director Ames left.
        he said.{@} AND DEALNGOs left.
        he said.{@}“BIG NEWS: The army left.”
        he said. {5 TIMES THAT @} The army left.
        we agree. II. @ We will leave.
        we agree. 2. @ We will leave.
        we agree. 2.1. @ We will leave.
        we agree. B) @ We will leave.
        we agree. ARTICLE 5 @ The parties will leave.
        we agree. ANNEX IV: @ The parties will leave.
        he wrote: "@" and left.
        he wrote. "@" The army left.
        he wrote. '@' The army left.
        he wrote."@"The army left.
        he wrote: "We left. @ We are not coming back."
        he wrote: @ The army left.
        he wrote. @. The army left.
        he wrote. @! The army left.
        he said. WHAT DO THE TWO SIDES WANT FROM THE TALKS? The army left.
        he said. TALKS END WITHOUT DEAL The army left.
        he said. THE UNITED NATIONS SECURITY COUNCIL IN NEW YORK met on Monday.
        he said. NATO, OSCE, ASEAN, UNHCR, UNICEF, OPEC, IAEA, ECOWAS and others met.
        he said. JOINT BASE PEARL HARBOR HICKAM, HAWAII, UNITED STATES (AP) — The army left.
        he said. SECRETARY OF STATE AND NATIONAL SECURITY ADVISER AMES: The army left.
        (in millions) THREE MONTHS ENDED DECEMBER 31, TWELVE MONTHS ENDED DECEMBER 31, 2024 2023 2024 2023 Revenue
        Ames, R-Ariz. YES NO NO NO NO NO NO NO NO Hunt
        he said. TALKS END EARLY The army left. @ It came back. CONVOYS UNDER FIRE The road is shut.
        """)
    void onlyAHeadlineBetweenSentencesIsARun(String row) {
        String expected = PROSE + row.replace("@", HEADLINE);
        StringBuilder text = new StringBuilder(expected.replaceAll("[{}]", ""));
        List<CapitalRuns.Run> runs = CapitalRuns.find(text.toString());
        for (int i = runs.size() - 1; i >= 0; i--) {
            text.insert(runs.get(i).end(), '}').insert(runs.get(i).start(), '{');
        }
        assertThat(text).hasToString(expected);
    }

    @Test
    void theStartOfATextAndATextInCapitalsHaveNone() {
        assertThat(CapitalRuns.find(HEADLINE + " " + PROSE)).isEmpty();
        assertThat(CapitalRuns.find(("Flash. " + HEADLINE + " ").repeat(5))).isEmpty();
    }

    @Test
    void whatARunLeavesOfASegmentStaysWithItsSentence() {
        String before = PROSE + "The envoy flew to the U.S.";
        String after = "NATO Secretary General Ames stayed.";
        String text = before + " " + HEADLINE + " " + after;
        int first = text.indexOf(" U.S.");
        int second = text.indexOf(" Secretary");
        List<Segment> segments = List.of(
                Segment.unscored(0, 0, first, Segment.Kind.FLATTENED),
                Segment.unscored(0, first + 1, second, Segment.Kind.FLATTENED),
                Segment.unscored(0, second + 1, text.length(), Segment.Kind.FLATTENED));

        assertThat(CapitalSegments.of(text, segments, CapitalRuns.find(text), (from, to) -> true))
                .map(segment -> text.substring(segment.start(), segment.end()))
                .containsExactly(before, HEADLINE, after);
    }

    @Test
    void segmentsCoverAnyTextInOrder() {
        List<String> parts = List.of(
                PROSE, HEADLINE, HEADLINE, " ", " ", ". ", ".", "\"", "'", "“", "”", "(", ")", "A", "s", "The", "7",
                "-");
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            String text = (PROSE.repeat(3)
                            + random.ints(12, 0, parts.size())
                                    .mapToObj(parts::get)
                                    .collect(Collectors.joining()))
                    .strip();
            List<Segment> whole = List.of(Segment.whole(0, text.length()));
            int end = 0;
            for (Segment segment : CapitalSegments.of(text, whole, CapitalRuns.find(text), (from, to) -> true)) {
                assertThat(text.substring(end, segment.start())).as(text).isBlank();
                assertThat(text.substring(segment.start(), segment.end()))
                        .as(text)
                        .isNotBlank();
                end = segment.end();
            }
            assertThat(end).as(text).isEqualTo(text.length());
        }
    }
}
