package org.parasift.cli.command.cleaning;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.ShellWords;
import org.parasift.cli.internal.arguments.GivenArguments;
import org.parasift.io.internal.cleaning.InPlaceLog;
import org.parasift.train.internal.report.RerunCommand;
import picocli.CommandLine.Model.CommandSpec;

/** Derives the command that the cleaning report shows from the user's own. */
final class Rerun {
    /** The page sets the threshold itself, and is the same for any number of threads and after resuming. */
    private static final Set<String> OMITTED =
            Set.of("--topic-threshold", "--threads", "--resume", "--anyway", "--report");

    private static final int MAX_LENGTH = 8000;

    private Rerun() {}

    /**
     * Builds the command.
     *
     * @param inPlace the log of a run that overwrote its input, or else null
     * @param piped whether it used standard input or output
     */
    static RerunCommand of(CommandSpec command, @Nullable InPlaceLog inPlace, boolean piped) {
        List<String> launcher = Launcher.current().words();
        List<String> words = new ArrayList<>(launcher);
        words.addAll(GivenArguments.without(
                command, option -> Stream.of(option.names()).anyMatch(OMITTED::contains)));
        String line = ShellWords.line(words);
        boolean tooLong = line.length() > MAX_LENGTH;
        String restore = inPlace == null
                ? ""
                : ShellWords.line(Stream.concat(launcher.stream(), RestoreCommand.undoing(inPlace).stream())
                                .toList()) + " && ";
        String caveat = "";
        if (tooLong) {
            caveat = "Replace … with the arguments of your run, which are too long to show.";
        } else if (inPlace != null) {
            caveat = "This run replaced its input, so the command first puts the original back.";
        } else if (piped) {
            caveat = "Add the pipes or redirections of your run.";
        }
        boolean customThreshold = command.commandLine().getParseResult().hasMatchedOption("--topic-threshold");
        return new RerunCommand(
                restore + (tooLong ? ShellWords.line(launcher) + " clean …" : line),
                unusedFile("keep-ids", line),
                unusedFile("drop-ids", line),
                customThreshold,
                caveat);
    }

    /** A new name keeps the ids of an earlier round. */
    private static String unusedFile(String stem, String line) {
        String file = stem + ".txt";
        for (int round = 2; line.contains(file); round++) {
            file = stem + "-" + round + ".txt";
        }
        return file;
    }
}
