package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** Turns an English story into an interview. Its questions are worded like prompts, but each has an answer. */
final class Interviews {
    private static final Pattern FIRST_PERSON = Pattern.compile("(?U:\\b)(I|[Mm]y|me)(?U:\\b)");

    private Interviews() {}

    static List<GeneratedText> generate(Pools pools, int count, Draws draws) {
        List<String> remarks = pools.hosts.in(LanguageDetector.ENGLISH).stream()
                .flatMap(text -> text.story().stream())
                .flatMap(Voices::quoted)
                .filter(FIRST_PERSON.asPredicate())
                .toList();
        return Generator.editingEnglish(draft -> {
                    if (draws.oneIn(2)) {
                        addExchanges(remarks, draft);
                    } else {
                        addUnansweredPrompt(draft);
                    }
                })
                .generate(pools, count, draws);
    }

    /** Puts a prompt where the last question would be, but above an ordinary sentence. */
    private static void addUnansweredPrompt(Draft draft) {
        Draws draws = draft.draws;
        draft.shorten(draws.between(5, 12));
        String last = draft.lines.removeLast().text();
        String list = draws.pick(List.of("prompts", "more-prompts", "more-prompts", "reader-questions"));
        draft.lines.add(SyntheticParagraph.spam(draws.phrase(list), Kinds.PROMO));
        draft.addStory(Draft.firstSentence(last));
    }

    private static void addExchanges(List<String> remarks, Draft draft) {
        Draws draws = draft.draws;
        draft.shorten(draws.between(1, 3));
        List<String> quotations = new ArrayList<>(draft.host.story().stream()
                .skip(draft.lines.size())
                .flatMap(Voices::quoted)
                .toList());
        for (int left = draws.between(3, 6); left > 0; left--) {
            draft.addStory(draws.phrase("guest-questions"));
            if (remarks.isEmpty() || draws.oneIn(3)) {
                draft.addStory(draws.phrase("guest-answers"));
            } else {
                draft.addStory(quotations.isEmpty() ? draws.pick(remarks) : quotations.remove(0));
            }
        }
        if (draws.oneIn(4)) {
            draft.lines.add(SyntheticParagraph.spam(draws.phrase("reader-questions"), Kinds.PROMO));
        } else if (draws.oneIn(2)) {
            draft.notice().ifPresent(draft.lines::add);
        }
    }
}
