package org.parasift.train.internal.markup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.parasift.train.internal.text.Hashes;

/**
 * The pages of one or more files.
 *
 * @param hashes the manifest entries that identify the files
 */
public record MarkupData(List<LabelledPage> pages, Map<String, String> hashes) {
    /** Starts the key of a file's hash. */
    public static final String HASH = "sha256 ";

    /** Reads files as {@link LabelledPage#read} does. */
    public static MarkupData read(List<Path> files) throws IOException {
        List<LabelledPage> pages = new ArrayList<>();
        Map<String, String> hashes = new TreeMap<>();
        for (Path file : files) {
            pages.addAll(LabelledPage.read(file));
            hashes.put(HASH + file.getFileName(), Hashes.sha256(Files.readAllBytes(file)));
        }
        return new MarkupData(pages, hashes);
    }
}
