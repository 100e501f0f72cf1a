package org.parasift.train.internal.report;

import java.util.List;
import java.util.Optional;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.CommandLineWording;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.RowIds;
import org.parasift.train.internal.html.Html;
import org.parasift.train.internal.result.Choice;
import org.parasift.train.internal.result.FollowedLabels;
import org.parasift.train.internal.result.Outcome;

/** What only a training run knows: the settings that it compared, and the labels that its model does not follow. */
record RunSection(Outcome.SingleLabel run) {
    private static final int LEFT_OUT_ROWS = 100;
    private static final int TEXT_CHARS = 200;

    View view() {
        View view = View.of("method", run.reason().text(CommandLineWording.OPTIONS));
        return switch (run) {
            case Outcome.FromScratch scratch ->
                view.and("tried", tried(scratch.choice()))
                        .and("unseenSites", scratch.unseenSites().map(RunSection::unseenSites));
            case Outcome.FineTuning tuning ->
                view.and("followed", FollowedLabels.of(tuning).map(RunSection::followed))
                        .and("leftOut", leftOut(tuning));
        };
    }

    private static Optional<View> tried(Choice choice) {
        List<List<String>> rows = choice.tried().stream()
                .map(one -> List.of(
                        one.candidate().description() + (one.candidate().equals(choice.best()) ? " (chosen)" : ""),
                        NumberFormats.fixed(one.accuracy(), 4),
                        NumberFormats.fixed(one.macroF1(), 4)))
                .toList();
        return rows.size() < 2
                ? Optional.empty()
                : Optional.of(View.table(List.of("settings", "accuracy", "macro F1"), rows));
    }

    private static View unseenSites(Scores scores) {
        return View.of("accuracy", NumberFormats.score(scores.accuracy()))
                .and("macroF1", NumberFormats.score(scores.macroF1()));
    }

    private static View followed(FollowedLabels labels) {
        List<String> missed = labels.missed().stream()
                .map(group -> group.problem() + ". " + group.advice().text(CommandLineWording.OPTIONS))
                .toList();
        return View.of("counts", labels.counts()).and("missed", missed);
    }

    private static Optional<View> leftOut(Outcome.FineTuning tuning) {
        RowIds ids = new RowIds(tuning.corpus());
        List<View> rows = tuning.leftOut().stream()
                .limit(LEFT_OUT_ROWS)
                .map(row -> View.of("id", ids.withoutFolders(row)).and("text", Html.cut(row.text(), TEXT_CHARS)))
                .toList();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(View.of("rows", rows)
                        .and("shown", rows.size())
                        .and("total", NumberFormats.count(tuning.leftOut().size(), "row")));
    }
}
