package org.parasift.cli.label;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.Decision;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.text.Article;
import org.parasift.train.report.Context;
import org.parasift.train.report.Wording;

/** Explains briefly why a model keeps or drops each paragraph of an article. */
final class ParagraphReasons {
    /** A paragraph is shown as uncertain if both labels have at least this probability. */
    static final double DOUBT = 0.1;

    private static final int MOST = 2;
    private static final int LONGEST_QUOTE = 40;

    /** The index of the topic score among a news model's scores. */
    private static final int SUBJECT = 2;

    private static final Context CONTEXT = new Context(ParagraphReasons::beginning);

    private final boolean judgesSubject;
    private final IntFunction<List<String>> around;

    ParagraphReasons(Article article, Model model) {
        this.judgesSubject = model.judgesSubject();
        this.around = CONTEXT.of(article);
    }

    /** Names the strongest feature families and, for a dropped paragraph, describes its surroundings. */
    String of(Explanation why) {
        boolean drop = why.verdict().decision() == Decision.DROP;
        if (judgesSubject && why.output() == SUBJECT) {
            if (drop) {
                return "the article appears to be off topic";
            }
            return why.verdict().probability("spam") >= DOUBT
                    ? "the article may be off topic"
                    : "no sign of boilerplate or unrelated text";
        }
        double side = why.label().equals("spam") == drop ? 1 : -1;
        String subjects = why.strongest(why.reasons().size()).stream()
                .filter(reason ->
                        side * reason.contribution() > 0 && !reason.feature().equals("bias"))
                .map(reason -> Wording.subject(reason.feature()))
                .distinct()
                .limit(MOST)
                .collect(Collectors.joining(" and "));
        List<String> seen = drop ? around.apply(why.verdict().paragraph().index()) : List.of();
        return Stream.concat(Stream.of(subjects).filter(of -> !of.isEmpty()).map("based on "::concat), seen.stream())
                .limit(MOST)
                .collect(Collectors.joining("; "));
    }

    private static String beginning(Article article, int paragraph) {
        String text = article.text(paragraph);
        return "“" + (text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "…" : text) + "”";
    }
}
