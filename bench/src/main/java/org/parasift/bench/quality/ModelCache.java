package org.parasift.bench.quality;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.parasift.bench.report.BenchException;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.news.BuiltInTraining;

/**
 * Caches trained models between runs.
 *
 * @param folder the cache; without one, models are always trained
 * @param fingerprint the data and settings that cached models must have been trained with
 */
record ModelCache(Optional<Path> folder, String fingerprint) {
    /** Reads the models with this name, or trains and stores them if any is missing. */
    List<Model> get(String name, int count, Supplier<List<Model>> training) throws IOException {
        List<Path> files = folder.stream()
                .flatMap(in -> IntStream.rangeClosed(1, count).mapToObj(i -> in.resolve(name + "-" + i + ".psm")))
                .toList();
        List<Model> models = new ArrayList<>();
        if (!files.isEmpty() && files.stream().allMatch(Files::exists)) {
            for (Path file : files) {
                models.add(read(file));
            }
            return models;
        }
        models.addAll(training.get());
        for (int i = 0; i < files.size(); i++) {
            Model model = models.get(i);
            AtomicFile.write(files.get(i), out -> ModelFile.write(model, out));
        }
        return models;
    }

    private Model read(Path file) throws IOException {
        Model model = ModelFile.read(file);
        if (!fingerprint.equals(model.manifest().get(BuiltInTraining.FINGERPRINT))) {
            throw new BenchException(file + " was trained with other data or settings; use another folder");
        }
        return model;
    }
}
