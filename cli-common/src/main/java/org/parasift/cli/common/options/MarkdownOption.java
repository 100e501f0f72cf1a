package org.parasift.cli.common.options;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The option that writes cleaned HTML as Markdown. */
public final class MarkdownOption {
    @Option(
            names = "--markdown",
            description =
                    "Write the cleaned text of HTML as Markdown, with its headings, lists, tables and links, in any"
                            + " output format. Other input is written as without this option.")
    private boolean markdown;

    public boolean isSet() {
        return markdown;
    }

    /** Answers {@code --to markdown} with the name of this option. */
    public static final class NotAFormat implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli passes a Stack
        public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (!args.isEmpty() && args.peek().matches("(?i)markdown|md")) {
                throw new ParameterException(
                        command.commandLine(),
                        "--to " + args.peek() + ": use --markdown, which works with every output format");
            }
            return false;
        }
    }
}
