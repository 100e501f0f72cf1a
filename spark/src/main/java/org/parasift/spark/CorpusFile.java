package org.parasift.spark;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.util.functional.RemoteIterators;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.stream.Notices;

/**
 * A corpus file on any Hadoop file system.
 *
 * @param name its URI, or its path if it is local, so that messages and ids match the command line's
 * @param folder the input folder that contains it, or its parent if it was named directly; ends with a slash
 * @param length its size on disk in bytes
 * @param changed its modification time in milliseconds
 */
record CorpusFile(String name, String folder, long length, long changed) implements Serializable {
    private static final Set<String> OBJECT_STORES = Set.of("s3", "s3a", "gs", "oss");

    /**
     * Expands names to a sorted list of files.
     *
     * @param names files, folders, or patterns such as {@code crawl/*.warc.gz}
     * @param notices receives warnings about skipped files
     */
    static List<CorpusFile> find(List<String> names, Configuration configuration, Notices notices) throws IOException {
        List<CorpusFile> found = new ArrayList<>();
        List<CorpusFile> rtf = new ArrayList<>();
        for (String name : names) {
            Path path = new Path(name);
            FileSystem system = path.getFileSystem(configuration);
            // An existing name such as a[1].jsonl is not a pattern.
            FileStatus[] matching = system.exists(path)
                    ? new FileStatus[] {system.getFileStatus(path)}
                    : matches(system, path, notices);
            if (matching.length == 0) {
                throw new FileNotFoundException(name + ": no such file or folder");
            }
            for (FileStatus status : matching) {
                if (status.isDirectory()) {
                    List<CorpusFile> own = new ArrayList<>();
                    addFolder(system, status.getPath(), folderName(status.getPath()), notices, own);
                    // RTF is the only listed format whose suffixes Documents does not know.
                    own.forEach(file -> (InputDocuments.mayHoldRecords(file.name) ? found : rtf).add(file));
                } else {
                    found.add(of(status, folderName(status.getPath().getParent())));
                }
            }
        }
        if (!rtf.isEmpty() && areParquet(found, configuration)) {
            rtf.forEach(file -> FolderFiles.reportOtherType(file.name, notices));
        } else {
            found.addAll(rtf);
        }
        if (found.isEmpty()) {
            throw new InvalidInputException(
                    String.join(", ", names), 0, "no file to read", "text, pages, tables, JSON, crawls or Parquet");
        }
        found.sort(Comparator.comparing(CorpusFile::name));
        return found;
    }

    private static FileStatus[] matches(FileSystem system, Path pattern, Notices notices) throws IOException {
        List<FileStatus> wanted = new ArrayList<>();
        for (FileStatus match : Objects.requireNonNullElse(system.globStatus(pattern), new FileStatus[0])) {
            if (isIgnored(match.getPath().getName(), match.isDirectory()) || isOfficeLock(system, match)) {
                reportIgnored(match.getPath(), notices);
            } else {
                wanted.add(match);
            }
        }
        return wanted.toArray(FileStatus[]::new);
    }

    /** Object stores list a whole tree in one request per thousand files; file systems are faster folder by folder. */
    private static void addFolder(FileSystem system, Path folder, String input, Notices notices, List<CorpusFile> found)
            throws IOException {
        boolean flat = OBJECT_STORES.contains(String.valueOf(system.getUri().getScheme()));
        RemoteIterator<? extends FileStatus> entries = flat
                ? system.listFiles(folder, true)
                : system instanceof LocalFileSystem ? local(system, folder) : system.listStatusIterator(folder);
        while (entries.hasNext()) {
            FileStatus status = entries.next();
            String name = name(status.getPath());
            if (isIgnored(name.substring(input.length()).split("/", -1), status.isDirectory())
                    || isOfficeLock(system, status)) {
                reportIgnored(status.getPath(), notices);
            } else if (status.isDirectory()) {
                addFolder(system, status.getPath(), input, notices, found);
            } else if (status.getLen() == 0 && FolderFiles.isWord(name)) {
                notices.skip("an empty Word file", Phrase.of(name));
            } else if (InputDocuments.mayHoldRecords(status.getPath().getName())
                    || FolderFiles.isRtf(name, () -> system.open(status.getPath()))) {
                found.add(of(status, input));
            } else {
                FolderFiles.reportOtherType(name, notices);
            }
        }
    }

    /** Hadoop's local listing holds about a kilobyte per entry at once; this one holds only the names. Both omit checksum files. */
    private static RemoteIterator<FileStatus> local(FileSystem system, Path folder) throws IOException {
        Iterator<String> names = Stream.of(FileUtil.list(new File(name(folder))))
                .filter(name -> !(name.startsWith(".") && name.endsWith(".crc")))
                .sorted()
                .iterator();
        return RemoteIterators.mappingRemoteIterator(
                RemoteIterators.remoteIteratorFromIterator(names),
                name -> system.getFileStatus(new Path(folder, new Path(null, null, name))));
    }

    /** Does not report the marker of a finished job, which is part of every Spark data set and holds no records. */
    private static void reportIgnored(Path entry, Notices notices) {
        if (!entry.getName().equals("_SUCCESS")) {
            FolderFiles.reportIgnored(name(entry), notices);
        }
    }

    /** Checks each name of a path below the input folder. */
    private static boolean isIgnored(String[] names, boolean isFolder) {
        return IntStream.range(0, names.length).anyMatch(i -> isIgnored(names[i], isFolder || i < names.length - 1));
    }

    /** Like Spark, treats {@code _SUCCESS} and similar names as markers, but {@code _day=1} as a partition. */
    private static boolean isIgnored(String name, boolean isFolder) {
        return (name.startsWith("_") && !name.contains("="))
                || name.endsWith("._COPYING_")
                || (isFolder ? FolderFiles.isIgnoredFolder(name) : FolderFiles.isIgnored(name));
    }

    private static boolean isOfficeLock(FileSystem system, FileStatus status) {
        Path path = status.getPath();
        return status.isFile() && FolderFiles.isOfficeLock(path.getName(), status.getLen(), () -> system.open(path));
    }

    private static CorpusFile of(FileStatus status, String input) {
        return new CorpusFile(name(status.getPath()), input, status.getLen(), status.getModificationTime());
    }

    private static String folderName(Path folder) {
        String name = name(folder);
        return name.endsWith("/") ? name : name + "/";
    }

    /** Returns the name of a file or folder. */
    static String name(Path path) {
        return "file".equals(path.toUri().getScheme()) ? path.toUri().getPath() : path.toString();
    }

    /**
     * Returns whether a corpus is Parquet. The first file without a suffix, as Hive writes them, decides for all such files.
     *
     * @throws InvalidInputException if only some files are Parquet
     */
    static boolean areParquet(List<CorpusFile> files, Configuration configuration) throws IOException {
        Optional<CorpusFile> bare = files.stream()
                .filter(file -> file.length > 0 && Format.of(file.name).isEmpty())
                .findFirst();
        boolean bareAreParquet = false;
        if (bare.isPresent()) {
            Path path = path(bare.get().name);
            try (InputStream in = path.getFileSystem(configuration).open(path)) {
                bareAreParquet = DataReaders.beginsParquet(in.readNBytes(4));
            }
        }
        int parquet = 0;
        for (CorpusFile file : files) {
            parquet += Format.of(file.name).map(Format.PARQUET::equals).orElse(bareAreParquet) ? 1 : 0;
        }
        if (parquet > 0 && parquet < files.size()) {
            throw new InvalidInputException(
                    files.getFirst().name, 0, "Parquet mixed with other formats", "a separate run for each");
        }
        return parquet > 0;
    }

    /** Returns the checksum of {@code files.toString()} without building that string. */
    static String checksum(List<CorpusFile> files) {
        CRC32C sum = new CRC32C();
        String before = "[";
        for (CorpusFile file : files) {
            sum.update((before + file).getBytes(StandardCharsets.UTF_8));
            before = ", ";
        }
        sum.update(']');
        return Long.toHexString(sum.getValue());
    }

    /** Returns a file's URI, even for a local file when Hadoop has another default file system. */
    static Path path(String name) {
        return name.startsWith("/") ? new Path("file", null, name) : new Path(name);
    }
}
