package org.parasift.io.internal.read;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.LookAhead;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/**
 * Looks ahead for press exports in HTML, Word or RTF, whose headlines are not in their text. It reads only the beginning of
 * files in other formats, and skips pipes. An unreadable input counts as no export, and fails when its records are read.
 *
 * <p>The scan delays the first row of the output if the input is a large folder.
 */
public final class ExportScan {
    private static final Set<Format> FORMATS = Set.of(Format.HTML, Format.MHTML, Format.DOCX);

    private ExportScan() {}

    /** Returns whether any of the named files and folders has such an export. */
    public static boolean anyIn(List<String> names, ReadSettings options) {
        return names.stream().anyMatch(name -> anyAmong(files(name, options), options));
    }

    /** Returns whether any of the files is such an export. */
    public static boolean anyAmong(Collection<FolderFiles.Entry> files, ReadSettings options) {
        return files.stream().anyMatch(file -> isRereadable(file.name()) && isExport(file, options));
    }

    /** On macOS, every reader of a descriptor such as {@code /dev/stdin} shares one position, even in a regular file. */
    private static boolean isRereadable(String name) {
        boolean isDescriptor =
                name.equals(InputFiles.STANDARD_INPUT) || name.equals("/dev/stdin") || name.startsWith("/dev/fd/");
        try {
            return !isDescriptor && Files.isRegularFile(Path.of(name));
        } catch (InvalidPathException e) {
            return false; // the name is in the file system of a caller's opener
        }
    }

    private static List<FolderFiles.Entry> files(String name, ReadSettings options) {
        if (name.equals(InputFiles.STANDARD_INPUT) || !Files.isDirectory(Path.of(name))) {
            return List.of(new FolderFiles.Entry(name, ""));
        }
        try {
            return FolderFiles.entries(name, options, new Notices());
        } catch (IOException | InvalidInputException e) {
            return List.of();
        }
    }

    private static boolean isExport(FolderFiles.Entry file, ReadSettings options) {
        try (InputStream raw = Files.newInputStream(Path.of(file.name()));
                InputStream content = Decompression.open(raw, file.name(), options.largestRatio())) {
            LookAhead in = new LookAhead(content, FormatDetector.HEAD, true);
            Format format = FormatDetector.detect(in.head(), file.name(), options);
            return FORMATS.contains(format) && new FileArticles(in, file, format, options).scanForExport();
        } catch (IOException | UncheckedIOException | InvalidInputException | MalformedDataException e) {
            return false;
        }
    }
}
