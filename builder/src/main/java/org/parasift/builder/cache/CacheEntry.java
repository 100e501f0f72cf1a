package org.parasift.builder.cache;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.train.internal.text.Hashes;

/**
 * The cache file for one stage and one set of inputs. It is a ZIP archive named after the hash of the inputs, with the
 * inputs themselves in {@code inputs.txt} and the result in {@code 1.psm}, {@code 2.psm} and so on.
 */
final class CacheEntry {
    private static final String INPUTS = "inputs.txt";
    private static final int HASH_DIGITS = 16;

    private final Path file;
    private final byte[] inputs;

    CacheEntry(Path folder, String stage, SortedMap<String, String> inputs) {
        StringBuilder text = new StringBuilder("stage = " + stage + "\n");
        for (Map.Entry<String, String> input : inputs.entrySet()) {
            text.append(input.getKey() + " = " + input.getValue() + "\n");
        }
        this.inputs = text.toString().getBytes(StandardCharsets.UTF_8);
        String hash = Hashes.sha256(this.inputs).substring(0, HASH_DIGITS);
        this.file = folder.resolve(stage.replace(' ', '-') + "-" + hash + ".zip");
    }

    Path file() {
        return file;
    }

    /** Returns whether a run has started to write this entry and not finished. */
    boolean isUnfinished() {
        return Files.exists(FileReplacement.partial(file));
    }

    /** Reads the model files; throws if the archive is damaged or was made from other inputs. */
    List<byte[]> read() throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            if (!Arrays.equals(member(zip, INPUTS), inputs)) {
                throw new IOException("it records other inputs");
            }
            List<byte[]> models = new ArrayList<>();
            do {
                models.add(member(zip, memberName(models.size())));
            } while (models.size() < zip.size() - 1);
            return models;
        }
    }

    private static byte[] member(ZipFile zip, String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new IOException("it lacks " + name);
        }
        try (InputStream in = zip.getInputStream(entry)) {
            return in.readAllBytes();
        }
    }

    /** Writes the entry, which appears under its name only when it is complete. */
    void write(List<byte[]> models) throws IOException {
        AtomicFile.write(file, out -> {
            ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out));
            zip.setLevel(Deflater.NO_COMPRESSION); // weights hardly compress
            zip.putNextEntry(new ZipEntry(INPUTS));
            zip.write(inputs);
            for (int i = 0; i < models.size(); i++) {
                zip.putNextEntry(new ZipEntry(memberName(i)));
                zip.write(models.get(i));
            }
            zip.finish();
            zip.flush();
        });
    }

    private static String memberName(int index) {
        return (index + 1) + ".psm";
    }
}
