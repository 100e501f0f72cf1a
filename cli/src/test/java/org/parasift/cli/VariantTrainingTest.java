package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.XGBoostAssumption.assumeXGBoost;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.train.internal.cache.StageCache;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.settings.VariantTrainer;
import org.parasift.train.news.BuiltInTraining;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.NewsDataReader;
import org.parasift.train.news.NewsFolds;

@Tag("slow")
class VariantTrainingTest {
    @Test
    void sharedRowsGiveTheSameModelsAsTrainingFromScratch(@TempDir Path folder) throws IOException {
        assumeXGBoost();
        Path data = BuiltInTrainingFiles.data(folder.resolve("data"));
        LabelFiles labels = LabelFiles.in(BuiltInTrainingFiles.labels(folder.resolve("labels")));
        NewsFolds folds = NewsFolds.bySite(NewsDataReader.read(data, labels), 2, 1);
        Settings reference = Settings.read(
                        Files.writeString(folder.resolve("small.properties"), BuiltInTrainingFiles.SMALL_SETTINGS))
                .with("first-stage.omitted-features", "");
        VariantTrainer shared = trainer(folds, reference);
        byte[] unchanged = bytes(shared.models(reference));

        for (Settings variant : List.of(
                reference.with("first-stage.omitted-features", "position"),
                reference.with("second-stage.boilerplate.hidden-columns", "context:.*"))) {
            assertThat(bytes(shared.models(variant)))
                    .isNotEqualTo(unchanged)
                    .isEqualTo(bytes(trainer(folds, variant).models(variant)));
        }
    }

    private static VariantTrainer trainer(NewsFolds folds, Settings reference) throws IOException {
        return BuiltInTraining.variants(folds, reference, StageCache.in(Optional.empty(), message -> {}));
    }

    private static byte[] bytes(List<Model> models) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Model model : models) {
            ModelFile.write(model, out);
        }
        return out.toByteArray();
    }
}
