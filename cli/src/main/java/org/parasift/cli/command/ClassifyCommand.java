package org.parasift.cli.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.cli.output.ArticleOutcomes;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.OutputFiles;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.Layout;
import org.parasift.io.internal.write.Csv;
import org.parasift.io.internal.write.JsonRecords;
import org.parasift.train.io.JsonWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes a verdict on every paragraph. */
@Command(name = "classify", description = "Writes a verdict on every paragraph.", footer = """

                As CSV, a line a paragraph: article, index, start, end, label, probability, decision, text. As JSONL, a line a
                record: the fields that came in, and 'parasift' with id, status, paragraphs. start and end are offsets into
                the text in UTF-16 chars, end exclusive; probability is that of the label. A record that cannot be read
                gives a line with the decision ERROR, or the status error, and the reason; among labels the line ERROR.

                Examples:
                  parasift classify article.txt
                  cat article.txt | parasift classify -
                  parasift classify article.txt --to text -m model/parasift.psm
                  parasift classify texts.txt --from lines --to labels --threads 2 -o labels.txt
                  parasift classify crawl.warc.gz --to jsonl -o crawl.jsonl --threads 4 --resume""")
final class ClassifyCommand extends Verb {
    enum To {
        /** A line a paragraph. */
        CSV,
        /** A line a record. */
        JSONL,
        /** Aligned, for people. */
        TEXT,
        /** The label of a paragraph a line, and nothing else. */
        LABELS
    }

    @Mixin
    private final InputOptions input = new InputOptions();

    @Mixin
    private final ModelOption model = new ModelOption();

    @Option(
            names = "--to",
            paramLabel = "OUT-FORMAT", // not FORMAT: completion knows values by this name
            description = "csv, jsonl, text, or labels: the label of a paragraph a line (default: csv).")
    private To to = To.CSV;

    @Mixin
    private final PhraseOptions phrases = new PhraseOptions();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    @Option(
            names = "--csv-safe",
            description = "Put ' before values that a spreadsheet would run: those that begin with = + - @.")
    private boolean csvSafe;

    private final ArticleOutcomes outcomes = new ArticleOutcomes(0);

    private PhraseOptions.Phrases rules = new PhraseOptions.Phrases(List.of(), List.of());

    @Override
    int run() throws IOException {
        check(!output.resume() || output.toFile(), "--resume needs -o FILE");
        Model read = model.read(console);
        input.readFor(read);
        rules = phrases.rules();
        ParagraphClassifier classifier = ParagraphClassifier.of(read);
        Supplier<String> command = () -> "classify " + to + (csvSafe ? " safe " : " ") + input.text() + " "
                + ModelOption.fingerprint(read) + rules.text();
        return output.run(console, List.of(), command, files -> write(classifier, files));
    }

    private int write(ParagraphClassifier classifier, @Nullable OutputFiles files) throws IOException {
        RecordOutput out = files == null ? console.out() : files.out(0);
        boolean fresh = files == null || files.records() == 0;
        if (to == To.CSV && fresh) {
            String head = Csv.line("article", "index", "start", "end", "label", "probability", "decision", "text");
            out.write(rules.isEmpty() ? head : withReason(head, "reason"));
        }
        if (to == To.LABELS && input.isLines() && rules.isEmpty()) {
            return new LineRun(console, input, classifier).run(out, files);
        }
        ArticleCleaner cleaner = rules.applyTo(ArticleCleaner.of(classifier));
        boolean coloured = files == null && console.isColoured();
        DocumentRun run = new DocumentRun(console, input, files, files == null);
        int code = run.run(document -> record(cleaner, document, coloured), (document, record) -> out.write(record));
        out.flush();
        run.sum();
        outcomes.tellLanguages(console);
        return code;
    }

    private String record(ArticleCleaner cleaner, Document document, boolean coloured) {
        if (document instanceof Document.Text text) {
            CleanedArticle result = cleaner.forSite(text::site).clean(text.article());
            outcomes.count(result);
            return switch (to) {
                case CSV -> csv(text, result);
                case JSONL -> json(text, result);
                case TEXT -> aligned(text, result, coloured);
                case LABELS -> labels(result.verdicts());
            };
        }
        String reason = document instanceof Document.Failed failure ? failure.reason() : "";
        return switch (to) {
            case CSV -> {
                String line = Csv.line(safe(document.id()), "", "", "", "", "", "ERROR", safe(reason));
                yield rules.isEmpty() ? line : withReason(line, "");
            }
            case JSONL -> JsonRecords.failed(document.id(), reason);
            case TEXT -> document.id() + "\n       ERROR   " + reason + "\n\n";
            case LABELS -> LineRun.ERROR + "\n";
        };
    }

    /** A line with one more column, for the phrase that decided. */
    private static String withReason(String line, String reason) {
        return line.substring(0, line.length() - 1) + "," + Csv.line(reason);
    }

    private String csv(Document.Text document, CleanedArticle result) {
        StringBuilder lines = new StringBuilder();
        for (Verdict verdict : result.verdicts()) {
            String line = Csv.line(
                    safe(document.id()),
                    verdict.paragraph().index(),
                    verdict.paragraph().start(),
                    verdict.paragraph().end(),
                    safe(verdict.label()),
                    Figures.probability(verdict.probability()),
                    verdict.decision(),
                    safe(document.article().text(verdict.paragraph())));
            lines.append(
                    rules.isEmpty()
                            ? line
                            : withReason(
                                    line,
                                    result.rule(verdict.paragraph().index()).orElse("")));
        }
        return lines.toString();
    }

    private static String json(Document.Text document, CleanedArticle result) {
        JsonWriter ours = JsonRecords.ok(document);
        if (document.origin().format() == Format.TEXT) {
            ours.put("layout", Layout.of(document.article()).field());
        }
        List<JsonWriter> paragraphs = new ArrayList<>();
        for (Verdict verdict : result.verdicts()) {
            JsonWriter paragraph = new JsonWriter()
                    .put("index", verdict.paragraph().index())
                    .put("start", verdict.paragraph().start())
                    .put("end", verdict.paragraph().end())
                    .put("label", verdict.label())
                    .putJson("probability", Figures.probability(verdict.probability()))
                    .put("decision", verdict.decision().toString());
            String reason = result.rule(verdict.paragraph().index()).orElse("");
            paragraphs.add((reason.isEmpty() ? paragraph : paragraph.put("reason", reason))
                    .put("text", document.article().text(verdict.paragraph())));
        }
        return JsonRecords.done(
                document,
                Optional.empty(),
                JsonRecords.withOutcome(ours.put("paragraphs", paragraphs), result.outcome()));
    }

    private static String aligned(Document.Text document, CleanedArticle result, boolean coloured) {
        StringBuilder lines = new StringBuilder(document.id());
        if (document.origin().format() == Format.TEXT) {
            lines.append("  (").append(Layout.of(document.article()).words()).append(')');
        }
        lines.append('\n');
        int width = result.verdicts().stream()
                .mapToInt(v -> v.label().length())
                .max()
                .orElse(0);
        for (Verdict verdict : result.verdicts()) {
            String reason = result.rule(verdict.paragraph().index()).orElse("");
            String index = Integer.toString(verdict.paragraph().index());
            lines.append(" ".repeat(Math.max(1, 5 - index.length())))
                    .append(index)
                    .append("  ")
                    .append(coloured ? coloured(verdict.decision()) : verdict.decision())
                    .append(" ".repeat(8 - verdict.decision().toString().length()))
                    .append(verdict.label())
                    .append(" ".repeat(width - verdict.label().length() + 2))
                    .append(Figures.probability(verdict.probability()))
                    .append("  ")
                    .append(reason.isEmpty() ? "" : "[" + reason + "] ")
                    .append(document.article().text(verdict.paragraph()).replaceAll("\\s+", " "))
                    .append('\n');
        }
        return lines.append('\n').toString();
    }

    private static String labels(List<Verdict> verdicts) {
        StringBuilder lines = new StringBuilder();
        for (Verdict verdict : verdicts) {
            lines.append(verdict.label().replaceAll("\\R", " ")).append('\n');
        }
        return lines.toString();
    }

    private static String coloured(Decision decision) {
        String colour =
                switch (decision) {
                    case KEEP -> "32";
                    case REVIEW -> "33";
                    case DROP -> "31";
                };
        return "\u001B[" + colour + "m" + decision + "\u001B[0m";
    }

    private String safe(String value) {
        boolean runs = csvSafe && !value.isEmpty() && "=+-@\t\r\n＝＋－＠".indexOf(value.charAt(0)) >= 0;
        return runs ? "'" + value : value;
    }
}
