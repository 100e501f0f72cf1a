package org.parasift.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.XGBoostAssumption.assumeXGBoost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.cli.testing.BuiltInTrainingFiles;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.BuiltInTraining;
import org.parasift.train.news.CrossValidation;
import org.parasift.train.news.HeldOutSets;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.NewsDataReader;
import org.parasift.train.news.NewsDecisions;
import org.parasift.train.news.NewsFolds;
import org.parasift.train.news.OtherLanguageTraining;

/** Tests the released methods that trained the built-in model up to 0.5.0. */
@Tag("slow")
@SuppressWarnings("deprecation") // the subject of this test
class DeprecatedTreeTrainingTest {
    @TempDir
    Path folder;

    @Test
    @Tag("ci")
    void bothStagesLearnToClean() throws IOException {
        assumeXGBoost();
        Path data = BuiltInTrainingFiles.data(folder.resolve("data"));
        NewsFolds folds = NewsFolds.bySite(NewsDataReader.read(data, labels()), 2, 1);
        Settings settings = Settings.read(
                Files.writeString(folder.resolve("small.properties"), BuiltInTrainingFiles.SMALL_TREES), warning -> {});
        StageCache cache = StageCache.in(Optional.empty(), message -> {});

        List<Model> models = BuiltInTraining.variants(folds, settings, cache).models(settings);

        assertThat(models)
                .map(model -> model.secondTrees().orElseThrow().size())
                .containsExactly(15 + 5, 15 + 5);
        CrossValidation bySite = CrossValidation.of(folds, models);
        HeldOutSets sets = HeldOutSets.read(data, folds.data());
        assertThat(sets.predict(bySite, NewsDecisions.ofBuiltIn(bySite)).get("older articles"))
                .filteredOn(row -> row.label().equals("spam"))
                .isNotEmpty()
                .noneMatch(Prediction::isWrong);
    }

    @Test
    void otherLanguagesGetTreesOfTheirOwn() throws IOException {
        assumeXGBoost();
        Path data = BuiltInTrainingFiles.data(folder.resolve("data"));
        LabelFiles labels = labels();
        OtherLanguageTraining training = new OtherLanguageTraining(data, labels, NewsDataReader.read(data, labels), 1);
        assertThat(training.texts()).map(OtherLanguageTraining.Text::language).containsOnly("de");
        assertThat(training.fit(language -> true).manifest()).containsKey("other-languages.sha256.written.txt");
    }

    private LabelFiles labels() throws IOException {
        return LabelFiles.in(BuiltInTrainingFiles.labels(folder.resolve("labels")));
    }
}
