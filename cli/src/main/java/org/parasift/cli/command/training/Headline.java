package org.parasift.cli.command.training;

import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.train.ModelSelection;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Scores;

/**
 * The lines with which {@code train} leads on a terminal.
 *
 * @param result the main scores
 * @param warnings the warnings in the details, which the headline only counts
 * @param next the line that says how to use the model, or an empty string if there is no file to name
 */
record Headline(String result, List<String> warnings, String next) {
    private static final String INDENT = "\n          ";
    private static final String SPAM = "spam";
    private static final String HELD_OUT = " in cross-validation";

    Headline {
        warnings = List.copyOf(warnings);
    }

    /** Prints the details as {@link Console#describe} does, after this headline if they go to a terminal. */
    void print(Console console, CharSequence details, boolean resultOnStandardOutput) throws IOException {
        boolean onTerminal = resultOnStandardOutput ? console.isTalkOnTerminal() : console.isOutputOnTerminal();
        console.describe(onTerminal ? text() + details : details, resultOnStandardOutput);
    }

    private String text() {
        String caveat =
                warnings.isEmpty() ? "" : INDENT + "see " + Figures.count(warnings.size(), "warning") + " below";
        return "result    " + result + caveat + "\n" + next + "\n";
    }

    /** Describes the chosen model, and compares it with the other candidates. */
    static String scores(ModelSelection selection) {
        String chosen = "";
        StringJoiner others = new StringJoiner(", ", INDENT + "spam F1 of the others: ", "").setEmptyValue("");
        for (ModelSelection.Candidate one : selection.candidates()) {
            if (one.chosen()) {
                chosen = one.name() + ": "
                        + one.heldOut()
                                .map(Headline::scores)
                                .orElse("not scored, because the starting model was trained on all of these articles");
            } else {
                one.heldOut().ifPresent(counts -> others.add(one.name() + " " + Figures.score(counts.f1())));
            }
        }
        return chosen + others;
    }

    /** Describes the predicted labels. F1 comes first, because accuracy hides errors on a rare label. */
    static String scores(Scores scores) {
        String first = scores.labels().contains(SPAM)
                ? "spam F1 " + Figures.score(scores.label(SPAM).f1())
                : "macro F1 " + Figures.score(scores.macroF1());
        return first + ", accuracy " + Figures.score(scores.accuracy()) + HELD_OUT;
    }

    static String scores(MultiLabelScores scores) {
        return "micro F1 " + Figures.score(scores.microF1()) + ", macro F1 " + Figures.score(scores.macroF1())
                + HELD_OUT;
    }

    private static String scores(Decisions counts) {
        return "spam F1 " + Figures.score(counts.f1()) + ", on-topic recall " + Figures.score(counts.kept()) + HELD_OUT;
    }
}
