package org.parasift.io.internal.read;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.parasift.io.internal.files.FileId.PATH_START;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.io.document.Format;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.files.FormatKind;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.files.Partition;

/**
 * Tells apart the files of a run that have the same name. A file is known by its name without the suffix, such as {@code 4}. If
 * that could also be another file's id, it is known by as much of its path as is needed: {@code ./a/4}, or {@code ./a/4.txt}. None
 * of these files keeps the plain name, so a stored list that has it drops no article by mistake.
 */
public final class FileIds {
    /** The formats in which every record has a number, even if it is the only one. */
    private static final Set<Format> NUMBERED = FormatKind.formats(FormatKind.TABLE, FormatKind.JSON, FormatKind.LINES);

    private FileIds() {}

    /**
     * Returns the ids of those files that need one, by their names. No file is opened.
     *
     * @param format the format that the user gave, if any
     * @param absolute returns a file's full path, with slashes
     */
    public static Map<String, FileId> of(
            List<FolderFiles.Entry> files, Optional<Format> format, UnaryOperator<String> absolute) {
        Map<String, FileId> ids = new HashMap<>();
        for (List<FolderFiles.Entry> alike : groupByFirstName(files)) {
            if (alike.size() > 1) {
                addIds(locate(alike, format, absolute), ids);
            }
        }
        return ids;
    }

    /** Only files that agree up to the first dot can have the same id, as {@code a.docx} and {@code a.docx.txt} have. */
    private static Collection<List<FolderFiles.Entry>> groupByFirstName(List<FolderFiles.Entry> files) {
        return files.stream()
                .filter(file -> !file.name().equals(InputFiles.STANDARD_INPUT))
                .collect(groupingBy(file -> InputFiles.fileName(file.name()).split("\\.", 2)[0]))
                .values();
    }

    private static List<Located> locate(
            List<FolderFiles.Entry> files, Optional<Format> format, UnaryOperator<String> absolute) {
        List<String> paths =
                files.stream().map(file -> absolute.apply(file.name())).toList();
        String above = paths.getFirst();
        for (int i = 0; i < files.size(); i++) {
            String folder = folderOf(paths.get(i));
            String input = folder.substring(
                    0, Math.max(0, folder.length() - files.get(i).folder().length()));
            while (!input.startsWith(above)) {
                above = folderOf(above.substring(0, above.length() - 1));
            }
        }
        int start = above.length();
        return IntStream.range(0, files.size())
                .mapToObj(i -> new Located(
                        files.get(i), paths.get(i).substring(start), format.or(() -> Format.of(paths.get(i)))))
                .toList();
    }

    private static String folderOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Whole files and numbered records compete separately, so {@code 4.txt} does not change the ids {@code 4:1} and {@code 4:2} of {@code 4.csv}. */
    private static void addIds(List<Located> files, Map<String, FileId> ids) {
        Choice whole = new Choice(files.stream().filter(file -> !file.isNumbered()), Located::wholeIds);
        Choice rows = new Choice(files.stream().filter(Located::mayBeNumbered), Located::numberedIds);
        Choice parts = new Choice(files.stream(), Located::numberedIds);
        Choice exported = new Choice(files.stream(), Located::exportedIds);
        for (Located file : files) {
            FileId id = new FileId(
                    (file.isNumbered() ? parts : whole).of(file),
                    (file.isNumbered() ? rows : parts).of(file),
                    exported.of(file));
            if (!id.equals(FileId.BY_NAME)) {
                ids.put(file.entry().name(), id);
            }
        }
    }

    /** Chooses the first of a file's possible ids that no other file could have. */
    private static final class Choice {
        private final Function<Located, List<String>> candidates;
        private final Map<String, Long> claims;

        Choice(Stream<Located> files, Function<Located, List<String>> candidates) {
            this.candidates = candidates;
            // A file that is given twice claims its ids once.
            this.claims = files.map(candidates)
                    .distinct()
                    .flatMap(ids -> ids.stream().distinct())
                    .collect(groupingBy(id -> id, counting()));
        }

        /** Returns an empty string for the first candidate, which is the plain name. The last is the unique path. */
        String of(Located file) {
            List<String> ids = candidates.apply(file);
            String free = ids.stream()
                    .filter(id -> claims.getOrDefault(id, 0L) <= 1)
                    .findFirst()
                    .orElse(ids.getLast());
            return free.equals(ids.getFirst()) ? "" : free;
        }
    }

    /** A file, with its path below the common folder of the inputs that have such a name. */
    private record Located(FolderFiles.Entry entry, String path, Optional<Format> format) {
        boolean isNumbered() {
            return format.filter(NUMBERED::contains).isPresent();
        }

        boolean mayBeNumbered() {
            return format.isEmpty() || isNumbered();
        }

        List<String> wholeIds() {
            String name = FolderFiles.isWord(path) ? InputFiles.fileName(path) : InputFiles.id(path);
            return ids(name, name);
        }

        List<String> numberedIds() {
            String name = InputFiles.id(path);
            Partition partition = Partition.of(entry.name(), entry.folder());
            boolean hasFolders = isNumbered()
                    && (format.equals(Optional.of(Format.PARQUET))
                            || !partition.columns().isEmpty());
            return ids(hasFolders ? partition.folders() + name : name, name);
        }

        List<String> exportedIds() {
            return List.of(entry.folder() + InputFiles.fileName(path), PATH_START + path);
        }

        private List<String> ids(String plain, String name) {
            return List.of(
                    plain, PATH_START + entry.folder() + name, PATH_START + folderOf(path) + name, PATH_START + path);
        }
    }
}
