package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.cli.command.options.RescueOptions;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.InputException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options that keep or drop paragraphs by phrase. */
final class PhraseOptions {
    @Option(
            names = "--keep",
            paramLabel = "PHRASE",
            description = "Always keep paragraphs that contain this phrase. Can be repeated.")
    private List<String> keep = new ArrayList<>();

    @Option(
            names = "--drop",
            paramLabel = "PHRASE",
            description = "Drop paragraphs that contain this phrase, unless --keep matches too. Can be repeated.")
    private List<String> drop = new ArrayList<>();

    @Option(names = "--keep-file", paramLabel = "FILE", description = "Read --keep phrases from a file, one per line.")
    private List<Path> keepFiles = new ArrayList<>();

    @Option(names = "--drop-file", paramLabel = "FILE", description = "Read --drop phrases from a file, one per line.")
    private List<Path> dropFiles = new ArrayList<>();

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    /** The phrases from all options and files. */
    record Phrases(List<String> keep, List<String> drop) {
        ArticleCleaner applyTo(ArticleCleaner cleaner) {
            return cleaner.keep(keep.toArray(String[]::new)).drop(drop.toArray(String[]::new));
        }

        boolean isEmpty() {
            return keep.isEmpty() && drop.isEmpty();
        }

        /** Identifies the rules in the checkpoint of an interrupted run. */
        String text() {
            Stream<String> all = Stream.concat(
                    keep.stream().map("keep "::concat), drop.stream().map("drop "::concat));
            return isEmpty() ? "" : " " + all.toList();
        }
    }

    Phrases rules() throws IOException {
        for (String phrase : concat(keep, drop)) {
            if (isEmpty(phrase) && spec != null) {
                throw new ParameterException(
                        spec.commandLine(), "'" + phrase + "' has no word (expected a phrase for --keep or --drop)");
            }
        }
        return new Phrases(concat(keep, lines(keepFiles)), concat(drop, lines(dropFiles)));
    }

    private static List<String> concat(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }

    private static List<String> lines(List<Path> files) throws IOException {
        List<String> phrases = new ArrayList<>();
        for (Path file : files) {
            List<String> lines = RescueOptions.lines(file);
            for (int i = 0; i < lines.size(); i++) {
                if (!lines.get(i).isBlank()) {
                    if (isEmpty(lines.get(i))) {
                        throw new InputException(
                                file.toString(), i + 1, InputException.quote(lines.get(i)), "a phrase with a word");
                    }
                    phrases.add(lines.get(i));
                }
            }
        }
        return phrases;
    }

    private static boolean isEmpty(String phrase) {
        return Tokenizer.standard().tokenize(phrase).isEmpty();
    }
}
