package org.parasift.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.bench.quality.CostTables.Row;
import org.parasift.bench.report.ScoreReport;
import org.parasift.classify.FixedRule;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.internal.settings.Pruning;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.settings.VariantTrainer;
import org.parasift.train.news.BuiltInTraining;
import org.parasift.train.news.HeldOutSets;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsDataReader;
import org.parasift.train.news.NewsFolds;

/**
 * Measures the cost and the benefit of each part of the built-in paragraph model, by retraining both stages without it.
 *
 * @param folder the data folder
 * @param labelFolder the folder with the label files
 * @param quick whether to run a smoke test, with small models and two variants of each kind
 * @param cache the folder that keeps the trained models between runs, if any
 */
public record CostBenefitRun(Path folder, Path labelFolder, boolean quick, Optional<Path> cache) {
    /** The web pages on which the rules for markup are timed, in the data folder. */
    public static final String PAGES = "html/html-dev.jsonl.xz";

    /** Five folds would take four times as long. */
    private static final int FOLDS = 2;

    private static final long SEED = 1;

    /** Trains and measures all variants. */
    public ScoreReport run(Consumer<String> progress) throws IOException {
        LabelFiles labels = LabelFiles.in(labelFolder);
        NewsData data = NewsDataReader.read(folder, labels);
        NewsFolds sites = NewsFolds.bySite(data, FOLDS, SEED);
        VariantScorer scorer = new VariantScorer(
                sites,
                HeldOutSets.read(folder, data),
                LabelledSets.read(folder, labels, data.labelled()),
                QualityRun.quotations(new ScrapedText(folder, labelFolder.resolve("languages/test.csv")).test()),
                SEED);
        Settings reference = sized(ModelVariant.reference());
        VariantTrainer trainer = BuiltInTraining.variants(sites, reference, StageCache.in(cache, progress));

        List<Row> rows = new ArrayList<>();
        for (Map.Entry<String, List<ModelVariant>> kind :
                ModelVariant.byKind(reference, sized(Settings.defaults())).entrySet()) {
            for (ModelVariant variant : quick ? kind.getValue().subList(0, 2) : kind.getValue()) {
                progress.accept(kind.getKey() + ": " + variant.name());
                List<Model> models = trainer.models(variant.settings()).stream()
                        .map(model -> finished(model, variant.settings()))
                        .toList();
                rows.add(new Row(kind.getKey(), variant.name(), models.get(0), scorer.score(models)));
            }
        }
        progress.accept("timing");
        CostTables tables = new CostTables(rows, data, folder.resolve(PAGES), quick);
        long paragraphs = data.labelled().stream().filter(Example::counts).count();
        String input = String.format(
                Locale.ROOT, "%,d model-labelled paragraphs; %d folds by site, seed %d", paragraphs, FOLDS, SEED);
        return new ScoreReport("costs", "Cost and benefit of the model's parts", tables.all(), data.hashes(), input)
                .withFinding(tables.finding());
    }

    private Settings sized(Settings settings) {
        Settings sized = settings.with("folds", FOLDS);
        return quick ? ModelVariant.small(sized) : sized;
    }

    /** Prunes a model, adds the parts for other languages, which some rules need, and switches off the omitted rules. */
    private static Model finished(Model paragraphs, Settings settings) {
        Model builtIn = ParagraphClassifier.builtIn().model();
        Model model = Pruning.apply(paragraphs, settings)
                .withLanguageIdModel(builtIn.languageIdModel().orElseThrow())
                .withOtherLanguages(builtIn.otherLanguages().orElseThrow());
        for (FixedRule rule : settings.rules("omitted-rules")) {
            model = model.without(rule);
        }
        return model;
    }
}
