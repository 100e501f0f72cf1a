package org.parasift.train.internal.result;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.text.Sketches;

/** Protects a model file that the user has not named. Only a model of the same data may replace it. */
public final class UnnamedModel {
    /** Stands for an output that may be replaced, because the user has named it or it does not exist. */
    public static final UnnamedModel NONE = new UnnamedModel(Path.of(""), Optional.empty());

    private static final String HASH = "data.sha256.";
    private static final String HASH_OF_BASE = HASH + "base/";

    private final Path file;
    private final Optional<Map<String, String>> manifest;

    private UnnamedModel(Path file, Optional<Map<String, String>> manifest) {
        this.file = file;
        this.manifest = manifest;
    }

    private interface ManifestReader {
        Map<String, String> read() throws IOException;
    }

    /** Protects a text model, with one label or several. Like the next two methods, it throws if the file holds anything else. */
    public static UnnamedModel text(Path file) throws IOException {
        return of(file, () -> {
            byte[] bytes = Files.readAllBytes(file);
            InputStream in = new ByteArrayInputStream(bytes);
            return ModelContainer.isMultiLabel(bytes)
                    ? MultiLabelClassifier.read(in).model().manifest()
                    : ModelFile.read(in).manifest();
        });
    }

    public static UnnamedModel markup(Path file) throws IOException {
        return of(
                file,
                () -> MarkupModel.read(new ByteArrayInputStream(Files.readAllBytes(file)))
                        .manifest());
    }

    /** Tribuo's format has no manifest, so this reads the one next to the model. */
    public static UnnamedModel tribuo(TrainingOutput files) throws IOException {
        return of(
                files.model(),
                () -> Files.exists(files.manifest())
                        ? new ObjectMapper()
                                .readValue(files.manifest().toFile(), new TypeReference<Map<String, String>>() {})
                        : Map.of());
    }

    private static UnnamedModel of(Path file, ManifestReader reader) throws IOException {
        if (!Files.exists(file)) {
            return NONE;
        }
        try {
            return new UnnamedModel(file, Optional.of(reader.read()));
        } catch (ModelFormatException | JacksonException e) {
            throw new ProblemException(refusal(file, "is not a model of this kind"), e);
        }
    }

    /** Throws unless the model was trained on this data, or on an earlier version of it. */
    public void requireTrainedOn(Corpus corpus) throws IOException {
        require(entries -> hasMostLabels(entries, corpus)
                && (hasFiles(entries, corpus) || (hasMostFileNames(entries, corpus) && hasMostTexts(entries, corpus))));
    }

    /** An edit may add or remove a label, but another column of the same file has other labels. */
    private static boolean hasMostLabels(Map<String, String> manifest, Corpus corpus) {
        String labels = String.join(", ", corpus.labels());
        Set<String> now = new HashSet<>(List.of(labels.split(", ", -1)));
        List<String> before =
                List.of(manifest.getOrDefault(TrainingManifest.LABELS, labels).split(", ", -1));
        return 2 * before.stream().filter(now::contains).count() > before.size();
    }

    private static boolean hasFiles(Map<String, String> manifest, Corpus corpus) {
        return hashes(manifest, UnnamedModel::isOwnFile)
                .equals(Set.copyOf(corpus.sha256ByFile().values()));
    }

    private static boolean hasMostFileNames(Map<String, String> manifest, Corpus corpus) {
        List<String> before = manifest.keySet().stream()
                .filter(UnnamedModel::isOwnFile)
                .map(key -> key.substring(HASH.length()))
                .toList();
        return 2
                        * before.stream()
                                .filter(Set.copyOf(corpus.sha256ByFile().keySet())::contains)
                                .count()
                > before.size();
    }

    private static boolean isOwnFile(String key) {
        return key.startsWith(HASH) && !key.startsWith(HASH_OF_BASE);
    }

    /** Returns whether the data still has most of the model's texts or articles, however many it has gained. */
    private static boolean hasMostTexts(Map<String, String> manifest, Corpus corpus) {
        List<String> kept = corpus.standalone()
                ? TrainedOn.texts(Map.of(TrainedOn.TEXTS, manifest.getOrDefault(TrainedOn.TEXTS, "")), corpus)
                : Sketches.parse(manifest.getOrDefault(TrainedOn.SKETCHES, "")).copies(corpus.articles());
        String before = manifest.getOrDefault(corpus.standalone() ? "data.counted" : "data.articles", "");
        return before.matches("[0-9]{1,9}") && 2L * kept.size() > Integer.parseInt(before);
    }

    /** Throws unless the manifest has exactly these hashes under the selected keys. */
    public void requireHashes(Predicate<String> keys, Set<String> hashes) throws IOException {
        require(entries -> hashes(entries, keys).equals(hashes));
    }

    private static Set<String> hashes(Map<String, String> manifest, Predicate<String> keys) {
        return manifest.keySet().stream().filter(keys).map(manifest::get).collect(Collectors.toSet());
    }

    /** Throws unless the manifest passes a test for the same data. */
    public void require(Predicate<Map<String, String>> isOfSameData) throws IOException {
        if (manifest.isPresent() && !isOfSameData.test(manifest.get())) {
            throw new ProblemException(refusal(file, "is a model of other data"));
        }
    }

    private static Problem refusal(Path file, String what) {
        return Problem.of("the file exists, and " + what)
                .withRemedy(Phrase.of("name another with ")
                        .plus(Setting.OUTPUT_FILE)
                        .plus(", or this one to replace it"))
                .at(file.toString());
    }
}
