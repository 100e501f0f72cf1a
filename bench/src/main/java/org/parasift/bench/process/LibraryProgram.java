package org.parasift.bench.process;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.ArticleIO;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.document.PredictionFormat;
import org.parasift.token.Token;
import org.parasift.token.Tokenizer;
import org.parasift.train.Training;
import org.parasift.train.TrainingResult;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.fit.TrainerConfig;

/** Does a {@link UserTask} as the guides show it, with only the supported API. It starts no threads of its own. */
record LibraryProgram(Path input, Path output, Path model, Path forest, Writer out) {
    /** Takes the name of the task, and the files in the order of the components. */
    public static void main(String[] args) throws IOException {
        Writer out = new BufferedWriter(new OutputStreamWriter(System.out, StandardCharsets.UTF_8));
        new LibraryProgram(Path.of(args[1]), Path.of(args[2]), Path.of(args[3]), Path.of(args[4]), out).run(args[0]);
        out.flush();
    }

    private void run(String task) throws IOException {
        switch (task) {
            case "train-scratch", "train-texts", "train-articles" -> train(Training.of(input));
            case "train-multi-label" -> train(Training.ofMultiLabel(input));
            case "train-correction" ->
                train(Training.of(input).startFrom(ParagraphClassifier.builtIn().model()));
            case "train-tribuo" -> train(Training.of(input).trainer(TrainerConfig.read(forest)));
            case "evaluate" -> evaluate(ParagraphClassifier.load(model));
            case "evaluate-articles" -> evaluate(ParagraphClassifier.builtIn());
            case "tokenize" -> tokenize();
            default -> {
                try (Documents documents = ArticleIO.open(input)) {
                    process(task, documents);
                }
            }
        }
    }

    private void train(Training training) throws IOException {
        TrainingResult result = training.run();
        result.save(output);
        out.write(result + "\n");
    }

    private void evaluate(ParagraphClassifier classifier) throws IOException {
        Evaluation evaluation = Evaluation.of(classifier, CorpusReader.readCsv(input, CsvColumns.USUAL));
        out.write(evaluation.scored() + " rows scored\n" + evaluation + "\n");
    }

    private void tokenize() throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(input)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                var tokens = Tokenizer.standard().tokenize(line).stream();
                out.write(tokens.map(Token::text).collect(Collectors.joining(" ", "", "\n")));
            }
        }
    }

    private void process(String task, Documents documents) throws IOException {
        switch (task) {
            case "predict" -> {
                ParagraphClassifier classifier = ParagraphClassifier.load(model);
                printEach(documents, row -> classifier.classifyText(row.input()).label());
            }
            case "clean" ->
                ArticleIO.writeCleaned(
                        documents, ArticleCleaner.builtIn(), OutputFormat.JSONL, out, System.err::println);
            case "clean-each" -> {
                ArticleCleaner cleaner = ArticleCleaner.builtIn();
                printEach(
                        documents,
                        row -> cleaner.clean(row.article().text()).text().length());
            }
            case "classify" ->
                ArticleIO.writePredictions(documents, ArticleCleaner.builtIn(), PredictionFormat.JSONL, out);
            default -> throw new IllegalArgumentException("unknown task " + task);
        }
    }

    private void printEach(Documents documents, Function<Document.Text, Object> result) throws IOException {
        while (documents.hasNext()) {
            out.write(result.apply((Document.Text) documents.next()) + "\n");
        }
    }
}
