package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.command.options.JobCommand;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.common.options.MarkupOptions;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.cli.common.options.RescueOptions;
import org.parasift.cli.common.options.WholeLinesOption;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.output.ArticleOutcomes;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.cleaning.ArticleRules;
import org.parasift.io.internal.job.IdCheck;
import org.parasift.io.internal.job.ModelFingerprint;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.template.TemplateCoverage;
import org.parasift.io.internal.write.Rescue;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and set-up that {@code clean} and {@code classify} share. */
@SuppressWarnings("NullAway.Init") // load sets the fields before they are used
abstract class ArticleCommand extends JobCommand {

    @Mixin
    final ModelOption model = new ModelOption();

    @Mixin
    final SingleOutputOption output = new SingleOutputOption();

    @Option(names = "--resume", description = "Continue an interrupted run without losing or repeating a record.")
    boolean resume;

    @Mixin
    private final MarkupOptions markup = new MarkupOptions();

    @Mixin
    private final WholeLinesOption wholeLines = new WholeLinesOption();

    @Mixin
    private final RescueOptions rescueOptions = new RescueOptions();

    @Option(
            names = "--keep",
            paramLabel = "PHRASE",
            converter = RescueOptions.Phrase.class,
            description = "Always keep paragraphs and segments that contain this phrase. Can be repeated.")
    List<String> keep = new ArrayList<>();

    @Option(
            names = "--drop",
            paramLabel = "PHRASE",
            converter = RescueOptions.Phrase.class,
            description =
                    "Drop paragraphs and segments that contain this phrase, unless --keep matches too. Can be repeated.")
    List<String> drop = new ArrayList<>();

    @Option(names = "--keep-file", paramLabel = "FILE", description = "Read --keep phrases from a file, one per line.")
    private List<Path> keepFiles = new ArrayList<>();

    @Option(names = "--drop-file", paramLabel = "FILE", description = "Read --drop phrases from a file, one per line.")
    private List<Path> dropFiles = new ArrayList<>();

    final ArticleOutcomes outcomes = new ArticleOutcomes();
    ParagraphClassifier classifier;
    ArticleCleaner cleaner;
    Rescue rescue;
    TemplateCoverage coverage;
    private MarkupChoice pages;

    /** Reads the models, phrases and ids, and builds the classifier and the cleaner. */
    final void load() throws IOException {
        Model read = model.readForDecisions(console);
        EncoderMessages.stateLimit(console, ModelImpl.of(read).engine().recipe());
        coverage = model.templateCoverage();
        pages = markup.read(model, read);
        classifier = pages.applyTo(ParagraphClassifier.of(read));
        input.readFor(read.manifest());
        boolean hasClient = spec.commandLine().getParseResult().hasMatchedOption("--request-field");
        if (!hasClient) { // a client knows its fields
            input.selectColumns();
        }
        readPhrases(keepFiles, keep);
        readPhrases(dropFiles, drop);
        rescue = rescueOptions.read();
        if (!hasClient) { // its requests have nothing to do with each other
            input.qualifyIds(idCheck());
        }
        cleaner = rescue.applyTo(wholeLines.applyTo(ArticleCleaner.of(classifier)))
                .keep(keep.toArray(String[]::new))
                .drop(drop.toArray(String[]::new));
    }

    /** A list of ids must not reach a record that only shares its id with the one that was meant. */
    IdCheck idCheck() throws IOException {
        return new IdCheck(rescue.hasIds(), rescue::lists, _ -> false);
    }

    /** Returns the models and rules, once they are loaded. */
    final ArticleRules rules() {
        Path file = model.isBuiltIn() ? null : spec.findOption("--model").getValue();
        return new ArticleRules(classifier, cleaner, rescue, coverage, file, describeRules());
    }

    private String describeRules() {
        Stream<String> rules =
                Stream.concat(keep.stream().map("keep "::concat), drop.stream().map("drop "::concat));
        return ModelFingerprint.of(classifier.model())
                + pages.text()
                + (hasPhrases() ? " " + rules.toList() : "")
                + rescue.text()
                + wholeLines.text();
    }

    final boolean hasPhrases() {
        return !keep.isEmpty() || !drop.isEmpty();
    }

    private static void readPhrases(List<Path> files, List<String> phrases) throws IOException {
        for (Path file : files) {
            List<String> lines = RescueOptions.lines(file);
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                if (RescueOptions.Phrase.hasWord(line)) {
                    phrases.add(line);
                } else if (!line.isBlank()) {
                    throw new InvalidInputException(
                            file.toString(), i + 1, Quoting.quote(line), "a phrase with a word");
                }
            }
        }
    }
}
