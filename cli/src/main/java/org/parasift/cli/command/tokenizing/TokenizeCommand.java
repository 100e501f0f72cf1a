package org.parasift.cli.command.tokenizing;

import java.io.IOException;
import java.util.List;
import org.parasift.cli.command.options.JobCommand;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.job.Job;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.write.JsonArray;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the tokens of every paragraph. */
@Command(
        name = "tokenize",
        header = "Shows how a text is split into tokens.",
        description =
                "Writes one line per paragraph, with its tokens in lower case and separated by spaces. Tokens follow"
                        + " the word boundaries of Unicode (UAX #29); punctuation is left out, and fastText's labels stay as they are.",
        footer = """

                CSV and TSV output have one row per token: id, paragraph, start, end, kind, token, text. token is \
                normalized and in lower case, and text is as written. start and end are UTF-16 offsets into the \
                record's text, with end exclusive. JSONL output has one line per record: the input fields, plus \
                'parasift' with id, status and tokens, and with extracted if no field has the text, as for HTML. An \
                unreadable record gets an empty line, the kind ERROR or the status error.

                Examples:
                  parasift tokenize article.txt
                  echo "Iraq's PM: 3,000 US-led troops" | parasift tokenize - --to tsv
                  parasift tokenize articles.csv -o tokens.jsonl
                  parasift tokenize texts.txt.gz --from lines -o tokens.txt""")
public final class TokenizeCommand extends JobCommand {

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    @Option(
            names = "--to",
            paramLabel = "OUT-FORMAT", // not FORMAT: completion looks up values by this name
            description = "text, or with offsets and kinds: csv, tsv, jsonl or json (default: from the suffix of -o,"
                    + " otherwise text).")
    private OutputFormat to = OutputFormat.TEXT;

    @Option(names = "--csv-safe", description = "Escape formulas in all cells, as tokenize always does.")
    @SuppressWarnings("UnusedVariable") // every command that writes tables accepts it, but this one copies no cells
    private boolean csvSafe;

    @Option(names = "--resume", description = "Continue an interrupted run without losing or repeating a record.")
    private boolean resume;

    @Override
    protected void run() throws IOException {
        check(!resume || output.toFile(), "--resume requires -o FILE");
        to = output.format(to, List.of(OutputFormat.values()));
        input.readEmptyRows();
        input.readAmbiguousRows();
        input.selectColumns();
        output.runResumable(input, resume, () -> "tokenize " + to + " " + input.text(), this::tokenize);
    }

    private void tokenize(Job job) throws IOException {

        RecordOutput out = job.out();
        TokenRecords records = new TokenRecords(to);
        JsonArray array = new JsonArray(to == OutputFormat.JSON, job.isContinued());
        if (job.isAtStart()) {
            out.write(records.header());
        }
        JobResult result = job.records(input).run(records::formatIfShort, (document, formatted) -> {
            out.write(array.separator());
            if (formatted.isPresent()) {
                out.write(formatted.get());
            } else {
                records.writeInPieces(document, out::write);
            }
        });
        out.write(array.end());
        out.flush();
        sum(result);
    }
}
