package org.parasift.builder.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.parasift.train.internal.text.Hashes;

/** The training files of the built-in model, all present, with their hashes at the start of a run. */
public final class TrainingFiles {
    private final Path dataFolder;
    private final Path labelFolder;
    private final List<HashedFile> files = new ArrayList<>();

    private record HashedFile(String name, Path path, String sha256) {}

    private TrainingFiles(Path dataFolder, Path labelFolder) {
        this.dataFolder = dataFolder;
        this.labelFolder = labelFolder;
    }

    /**
     * Checks the files that the data manifest lists, and warns about each one whose hash differs.
     *
     * @param labelFiles the label files in use; one that the manifest does not list gets a warning too
     * @throws IOException if files are missing; the message names all of them
     */
    public static TrainingFiles check(
            Path dataFolder, Path labelFolder, List<Path> labelFiles, Consumer<String> warnings) throws IOException {

        TrainingFiles checked = new TrainingFiles(dataFolder, labelFolder);
        List<DataManifest.Entry> manifest = DataManifest.read();
        checked.requirePresent(manifest);
        for (DataManifest.Entry entry : manifest) {
            Path path = checked.path(entry);
            String hash = checked.add(entry.folder() + "/" + entry.file(), path);
            if (!hash.equals(entry.sha256())) {
                warnings.accept("warning: " + path + " has changed: SHA-256 " + hash + " (expected " + entry.sha256()
                        + " as in " + DataManifest.FILE + ")");
            }
        }
        for (int i = 0; i < labelFiles.size(); i++) {
            Path path = labelFiles.get(i);
            checked.add("label file " + i + "/" + path.getFileName(), path); // their order matters
            if (manifest.stream().map(checked::path).noneMatch(path::equals)) {
                warnings.accept("warning: training on " + path + ", which " + DataManifest.FILE + " does not list");
            }
        }
        return checked;
    }

    private void requirePresent(List<DataManifest.Entry> manifest) throws IOException {
        Map<Path, List<String>> missing = new LinkedHashMap<>();
        for (DataManifest.Entry entry : manifest) {
            if (!Files.isRegularFile(path(entry))) {
                missing.computeIfAbsent(folder(entry), key -> new ArrayList<>()).add(entry.file());
            }
        }
        if (!missing.isEmpty()) {
            String names = missing.entrySet().stream()
                    .map(folder -> folder.getKey() + " lacks " + String.join(", ", folder.getValue()))
                    .collect(Collectors.joining("; "));
            throw new IOException("missing training files: " + names + " (see builder/docs/retraining.md)");
        }
    }

    private Path folder(DataManifest.Entry entry) {
        return entry.folder().equals("labels") ? labelFolder : dataFolder;
    }

    private Path path(DataManifest.Entry entry) {
        return folder(entry).resolve(entry.file());
    }

    private String add(String name, Path path) throws IOException {
        String hash = Hashes.sha256(Files.readAllBytes(path));
        files.add(new HashedFile(name, path, hash));
        return hash;
    }

    public Path dataFolder() {
        return dataFolder;
    }

    public Path labelFolder() {
        return labelFolder;
    }

    /** Returns the SHA-256 hash of each file, by a name that does not depend on where the folders are. */
    public SortedMap<String, String> hashes() {
        SortedMap<String, String> hashes = new TreeMap<>();
        files.forEach(file -> hashes.put(file.name(), file.sha256()));
        return hashes;
    }

    /** Throws if a file has been edited since the check, because a result would then be cached under the wrong hashes. */
    public void requireUnchanged() throws IOException {
        for (HashedFile file : files) {
            if (!Hashes.sha256(Files.readAllBytes(file.path())).equals(file.sha256())) {
                throw new IOException(file.path() + " changed during training (start the run again)");
            }
        }
    }
}
