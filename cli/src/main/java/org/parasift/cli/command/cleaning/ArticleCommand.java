package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.command.MarkupOptions;
import org.parasift.cli.command.ModelFingerprint;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.ModelOutput;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.IdCheck;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.command.options.RescueOptions;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.command.options.SingleOutputOption.FilesBody;
import org.parasift.cli.internal.TemplateCoverage;
import org.parasift.cli.internal.WholeLinesOption;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.cli.internal.folder.StagedFile;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.output.ArticleOutcomes;
import org.parasift.cli.output.OutputFiles;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.predictions.DetailedRecords;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.write.Rescue;
import org.parasift.train.corpus.InputException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and set-up that {@code clean} and {@code classify} share. */
@SuppressWarnings("NullAway.Init") // load sets the fields before they are used
abstract class ArticleCommand extends BaseCommand {
    @Mixin
    final InputOptions input = new InputOptions();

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
        EncoderMessages.stateLimit(console, ModelImpl.of(read).recipe());
        coverage = model.templateCoverage();
        pages = markup.read(model, read);
        classifier = pages.applyTo(ParagraphClassifier.of(read));
        input.readFor(read);
        boolean hasClient = spec.commandLine().getParseResult().hasMatchedOption("--request-field");
        if (!hasClient) { // a client knows its fields
            input.selectColumns(spec, console);
        }
        readPhrases(keepFiles, keep);
        readPhrases(dropFiles, drop);
        rescue = rescueOptions.read();
        if (!hasClient) { // its requests have nothing to do with each other
            input.qualifyIds(idCheck(), console);
        }
        cleaner = rescue.applyTo(wholeLines.applyTo(ArticleCleaner.of(classifier)))
                .keep(keep.toArray(String[]::new))
                .drop(drop.toArray(String[]::new));
    }

    /** A list of ids must not reach a record that only shares its id with the one that was meant. */
    IdCheck idCheck() throws IOException {
        return new IdCheck(rescue.hasIds(), rescue::lists, _ -> false);
    }

    /** Adds templates to those of the model. */
    final void addTemplates(SiteTemplates more) {
        classifier = classifier.withTemplates(classifier.model().templates().plus(more));
        cleaner = cleaner.with(classifier);
    }

    /** Describes the inputs, models and rules, which must match to resume a run. */
    final String settings() {
        return input.text() + " " + modelsAndRules();
    }

    /**
     * Describes what determines the result of a record, whichever input it is in. The limits on size are left out, because they only
     * decide whether a record is read.
     */
    final String recordSettings() throws IOException {
        Path file = spec.findOption("--model").getValue();
        return input.readOptions().withLargestRecord(1).withLargestRatio(1) + " " + modelsAndRules()
                + (file == null || model.isBuiltIn() ? "" : " " + modelChecksum(file))
                + " " + new TreeSet<>(rescue.unmatched(List.of()));
    }

    /** A pipe cannot be read again, so the checksum is then that of the loaded model. */
    private String modelChecksum(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? StagedFile.checksum(file)
                : StagedFile.checksum(ModelOutput.bytes(classifier.model()));
    }

    private String modelsAndRules() {
        Stream<String> rules =
                Stream.concat(keep.stream().map("keep "::concat), drop.stream().map("drop "::concat));
        return ModelFingerprint.of(classifier.model())
                + pages.text()
                + (hasPhrases() ? " " + rules.toList() : "")
                + rescue.text()
                + wholeLines.text();
    }

    final DetailedRecords detailedRecords() {
        return new DetailedRecords(classifier.model().policy().dropLabel());
    }

    final boolean hasPhrases() {
        return !keep.isEmpty() || !drop.isEmpty();
    }

    /** Opens the output and the other files, runs the body, and completes them. An interrupted run can be resumed. */
    final void withOutputFiles(List<Path> others, Supplier<String> command, FilesBody body) throws IOException {
        output.write(console, others, resume, command, files -> {
            if (files != null) {
                console.writing(files);
            }
            body.write(files);
        });
    }

    final DocumentRun newRun(@Nullable OutputFiles files, boolean resultsOnStandardOutput) {
        return new DocumentRun(console, input, rescue, files, resultsOnStandardOutput).checking(coverage);
    }

    private static void readPhrases(List<Path> files, List<String> phrases) throws IOException {
        for (Path file : files) {
            List<String> lines = RescueOptions.lines(file);
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                if (RescueOptions.Phrase.hasWord(line)) {
                    phrases.add(line);
                } else if (!line.isBlank()) {
                    throw new InputException(
                            file.toString(), i + 1, MalformedDataException.quote(line), "a phrase with a word");
                }
            }
        }
    }
}
