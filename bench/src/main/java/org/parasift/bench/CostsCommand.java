package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.quality.CostBenefitRun;
import org.parasift.bench.quality.ScrapedText;
import org.parasift.bench.report.ScoreReport;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what each part of the built-in model costs and contributes. */
@Command(
        name = "costs",
        header = "Measures the time and the accuracy that each part of a tree model adds.",
        description = "Retrains the paragraph model without each part. Writes costs.md, costs.html and costs.json.",
        footer = "  parasift bench costs --data DIR --models cost-models/")
final class CostsCommand extends ScoreCommand {
    @Option(names = "--models", paramLabel = "DIR", description = "Cache the trained models in this folder.")
    private @Nullable Path models;

    @Override
    ScoreReport measure() throws IOException {
        Path data = data(ScrapedText.ARTICLES, ScrapedText.DEVELOPMENT_LABELS, CostBenefitRun.PAGES);
        XGBoostLibrary.require();
        return new CostBenefitRun(data, Reports.root().resolve("train/labels"), quick, Optional.ofNullable(models))
                .run(this::say);
    }
}
