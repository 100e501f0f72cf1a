package org.parasift.io.internal.cleaning;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.TemplateFile;
import org.parasift.io.internal.files.RecordLimit;
import org.parasift.io.internal.output.Checkpoint;
import org.parasift.io.internal.stream.AtomicFile;

/**
 * A hidden file with the settings of an unfinished run, followed by the templates that it learned. A resumed run cannot learn
 * them again if the input is being cleaned in place.
 */
record TemplateCheckpoint(Path file, String settings) {
    /** Returns the checkpoint of a run that fills a folder. */
    static TemplateCheckpoint in(Path folder, String settings) {
        return new TemplateCheckpoint(folder.resolve(".parasift.templates"), settings);
    }

    /** Returns the checkpoint of a run that writes one file. */
    static TemplateCheckpoint beside(Path output, String settings) {
        return new TemplateCheckpoint(
                output.resolveSibling(".parasift." + output.getFileName() + ".templates"), settings);
    }

    /** Returns the templates of an interrupted run, if there was one. It must have had the same settings. */
    Optional<SiteTemplates> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            if (!readHead(in)) {
                throw Checkpoint.ofOtherRun(file);
            }
            return Optional.of(TemplateFile.read(in, file.toString()));
        }
    }

    /** Returns whether a run with other settings has left this checkpoint. */
    boolean isOfOtherRun() throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return !readHead(in);
        }
    }

    /** Reads the settings, and returns whether they are those of this run. */
    private boolean readHead(InputStream in) throws IOException {
        byte[] head = head();
        return Arrays.equals(head, in.readNBytes(head.length));
    }

    void write(SiteTemplates learned) throws IOException {
        InputPermissions.OWNER.restrict(file); // templates are lines of the input
        AtomicFile.writeToDisk(file, out -> {
            out.write(head());
            TemplateFile.write(learned, out);
        });
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }

    private byte[] head() {
        return (RecordLimit.removeFrom(settings) + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
