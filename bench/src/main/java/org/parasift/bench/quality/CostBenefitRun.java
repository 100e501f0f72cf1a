package org.parasift.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.bench.quality.Ablation.Row;
import org.parasift.bench.quality.Ablation.Variant;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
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
 * Measures the cost and the benefit of each part of the built-in paragraph model, by retraining without it.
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
        LabelledSets sets = LabelledSets.read(folder, labels, data.labelled());
        List<String> foreign =
                QualityRun.quotations(new ScrapedText(folder, labelFolder.resolve("languages/test.csv")).test());
        VariantScorer scorer = new VariantScorer(sites, HeldOutSets.read(folder, data), sets, foreign, SEED);
        Ablation ablation = new Ablation(sites, scorer, StageCache.in(cache, progress), FOLDS, progress);

        List<Row> timed = ablation.measure(bothStages(sites, ablation.cache()));
        // A first stage on its own cannot take the other parts of the built-in model, so it is not timed.
        List<Row> rows = new ArrayList<>(timed);
        rows.addAll(ablation.measure(selected(ablation.firstStage(RecipeVariants.of(SEED, quick), sets, SEED))));
        progress.accept("timing");
        CostTables costs = new CostTables(timed, data, folder.resolve(PAGES), quick);
        List<Table> tables = new ArrayList<>(costs.all());
        tables.add(Ablation.table(rows));
        long paragraphs = data.labelled().stream().filter(Example::counts).count();
        String input = String.format(
                Locale.ROOT, "%,d model-labelled paragraphs; %d folds by site, seed %d", paragraphs, FOLDS, SEED);
        return new ScoreReport("costs", "Cost and benefit of the model's parts", tables, data.hashes(), input)
                .withFinding(costs.finding());
    }

    private List<Variant> bothStages(NewsFolds sites, StageCache stages) {
        Settings reference = sized(ModelVariant.reference());
        VariantTrainer trainer = BuiltInTraining.variants(sites, reference, stages);
        List<Variant> variants = new ArrayList<>();
        ModelVariant.byKind(reference, sized(Settings.defaults())).forEach((kind, ofKind) -> {
            for (ModelVariant variant : selected(ofKind)) {
                variants.add(new Variant(kind, variant.name(), () -> models(trainer, variant.settings())));
            }
        });
        return variants;
    }

    private <T> List<T> selected(List<T> variants) {
        return quick ? variants.subList(0, 2) : variants;
    }

    private static List<Model> models(VariantTrainer trainer, Settings settings) throws IOException {
        return trainer.models(settings).stream()
                .map(model -> finished(model, settings))
                .toList();
    }

    private Settings sized(Settings settings) {
        Settings sized = settings.with("folds", FOLDS);
        return quick ? ModelVariant.small(sized) : sized;
    }

    /** Prunes a model, adds the language identifier, which some rules need, and switches off the omitted rules. */
    private static Model finished(Model paragraphs, Settings settings) {
        Model builtIn = ParagraphClassifier.builtIn().model();
        Model model = Pruning.apply(paragraphs, settings)
                .withLanguageIdModel(builtIn.languageIdModel().orElseThrow());
        for (FixedRule rule : settings.rules("omitted-rules")) {
            model = model.without(rule);
        }
        return model;
    }
}
