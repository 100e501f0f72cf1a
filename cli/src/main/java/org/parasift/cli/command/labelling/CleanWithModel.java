package org.parasift.cli.command.labelling;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.common.ShellWords;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Builds the {@code clean} command that the labelling page shows. The model has stored the options that changed it. */
final class CleanWithModel {
    private CleanWithModel() {}

    /** Returns the command that reads the same input as the running one, and cleans it with a model. */
    static String line(CommandSpec running, List<String> inputs, Path model) {
        List<String> words = new ArrayList<>(List.of("parasift", "clean", "-m", model.toString()));
        List<String> files = inputs.stream()
                .map(name -> name.matches("(?s)-.+") ? "./" + name : name)
                .toList();
        words.addAll(files);
        running.mixins().values().stream()
                .filter(mixin -> mixin.userObject() instanceof InputOptions)
                .flatMap(mixin -> mixin.options().stream())
                .filter(running.commandLine().getParseResult()::hasMatchedOption)
                .flatMap(CleanWithModel::words)
                .forEach(words::add);
        words.addAll(output(files));
        return ShellWords.line(words);
    }

    private static Stream<String> words(OptionSpec option) {
        String name = option.names()[0];
        return option.arity().max() == 0
                ? Stream.of(name)
                : option.originalStringValues().stream().flatMap(value -> Stream.of(name, value));
    }

    private static List<String> output(List<String> files) {
        String table =
                files.size() == 1 ? files.getFirst().replaceFirst("\\.(csv|tsv|jsonl)(\\.\\w+)?$", ".clean.$1") : "";
        return table.isEmpty() || files.contains(table) ? List.of("--out-dir", "clean/") : List.of("-o", table);
    }
}
