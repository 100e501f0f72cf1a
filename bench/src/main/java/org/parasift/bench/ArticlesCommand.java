package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.parasift.bench.text.NewsCorpus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Generates a synthetic corpus. */
@Command(
        name = "articles",
        description = "Generates synthetic articles with boilerplate as JSON Lines.",
        sortOptions = false,
        footer = {"", "Examples:", "  parasift bench articles articles.jsonl --mb 1000 --seed 7"})
final class ArticlesCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE.jsonl", description = "Output file.")
    private Path file = Path.of("");

    @Mixin
    private CorpusOptions corpus = new CorpusOptions();

    @Override
    public Integer call() throws IOException {
        NewsCorpus written = NewsCorpus.write(file, corpus.bytes(), corpus.seed());
        spec.commandLine()
                .getOut()
                .printf(Locale.ROOT, "%,d articles, %,d paragraphs%n", written.articles(), written.paragraphs());
        return 0;
    }
}
