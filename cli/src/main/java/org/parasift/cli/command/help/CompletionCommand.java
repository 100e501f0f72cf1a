package org.parasift.cli.command.help;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.cli.command.options.BaseCommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** Prints a shell completion script. */
@Command(name = "completion", description = "Prints a completion script for bash, zsh or fish.", footer = """

                Examples:
                  source <(parasift completion bash)
                  parasift completion bash > ~/.local/share/bash-completion/completions/parasift
                  parasift completion zsh >> ~/.zshrc
                  parasift completion fish > ~/.config/fish/completions/parasift.fish""")
public final class CompletionCommand extends BaseCommand {
    enum Shell {
        BASH,
        /** Z shell, which can load bash completions. */
        ZSH,
        FISH
    }

    private static final Pattern VALUES = Pattern.compile("(\\w+_args)=\\(.*\\)");

    @Parameters(arity = "0..1", paramLabel = "SHELL", description = "bash (default), zsh or fish.")
    private Shell shell = Shell.BASH;

    @Override
    protected void run() throws IOException {
        CommandSpec program = spec.root();
        if (shell == Shell.FISH) {
            console.out().write(FishCompletion.of(program));
        } else {
            String bash = AutoComplete.bash("parasift", program.commandLine()).replace("\r\n", "\n");
            String asBash = "autoload -U +X compinit && compinit\nautoload -U +X bashcompinit && bashcompinit\n";
            console.out().write((shell == Shell.ZSH ? asBash : "") + lowerCaseValues(bash));
        }
    }

    /** Spells option values as the help does; picocli would offer the names of the Java constants. */
    private static String lowerCaseValues(String script) {
        return VALUES.matcher(script)
                .replaceAll(list -> Matcher.quoteReplacement(
                        list.group().toLowerCase(Locale.ROOT).replaceFirst("^[a-z_]+", list.group(1))));
    }
}
