package org.parasift.builder.generators;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** Puts a very short real sentence on the line of an English prompt. That line stays, and a prompt without one goes. */
final class ShortSentences {
    /** Matches a sentence of three to six words that does not end in an abbreviation or a name. */
    private static final Pattern SHORT = Pattern.compile("\\p{Lu}[\\p{L}’']*( [\\p{L}\\d’'%-]+){1,4} \\p{Ll}{3,}\\.");

    /** A sentence with one of these words could be a part of the prompt. */
    private static final Pattern PERSONAL =
            Pattern.compile("(?iU)\\b(I|me|my|we|us|our|you|your|here|please|this|it|that)\\b");

    private static final int MAX_PROMPT = 90;
    private static final int MIN_NOTICE_WORDS = 8;

    private final List<String> sentences;
    private final List<String> prompts;
    private final List<SyntheticParagraph> longerNotices;

    private ShortSentences(Pools pools) {
        sentences = pools.stories.in(LanguageDetector.ENGLISH).stream()
                .flatMap(story -> story.lines().stream())
                .flatMap(ShortSentences::in)
                .distinct()
                .toList();
        List<SyntheticParagraph> all = Stream.of(
                        pools.notices.all(), pools.written.all(), Pools.noticesIn(pools.sources.harvested()).stream())
                .flatMap(lines -> lines)
                .filter(line -> line.language().equals(LanguageDetector.ENGLISH))
                .map(Pools.Line::paragraph)
                .filter(SyntheticParagraph::spam)
                .toList();
        prompts = all.stream()
                .filter(line -> line.kind().equals(Kinds.PROMO))
                .map(SyntheticParagraph::text)
                .filter(line ->
                        line.length() <= MAX_PROMPT && Prose.sentences(line).size() == 1)
                .toList();
        longerNotices = all.stream()
                .filter(line -> Prose.isProse(line.text(), MIN_NOTICE_WORDS))
                .toList();
    }

    static List<GeneratedText> generate(Pools pools, int count, Draws draws) {
        ShortSentences generator = new ShortSentences(pools);
        return Generator.editingEnglish(generator::edit)
                .generate(pools, generator.sentences.isEmpty() ? 0 : count, draws);
    }

    private void edit(Draft draft) {
        Draws draws = draft.draws;
        draft.shorten(draws.between(3, 8));
        String sentence = draws.pick(sentences);
        String line = draws.oneIn(2) ? prompt(draws) + " " + sentence : sentence + " " + prompt(draws);
        draft.lines.add(position(draft), new SyntheticParagraph(line, false, Kinds.MIXED, true));
        if (draws.oneIn(2)) {
            draft.lines.add(position(draft), SyntheticParagraph.spam(prompt(draws), Kinds.PROMO));
        }
        if (!longerNotices.isEmpty() && draws.oneIn(2)) {
            draft.lines.add(draws.pick(longerNotices));
        }
    }

    private static int position(Draft draft) {
        return draft.draws.oneIn(3) ? draft.lines.size() : draft.anyPosition();
    }

    private String prompt(Draws draws) {
        return prompts.isEmpty() || draws.oneIn(3)
                ? draws.phrase(draws.oneIn(2) ? "prompts" : "more-prompts")
                : draws.pick(prompts);
    }

    private static Stream<String> in(String paragraph) {
        return Prose.sentences(paragraph).stream()
                .filter(SHORT.asMatchPredicate())
                .filter(PERSONAL.asPredicate().negate());
    }
}
