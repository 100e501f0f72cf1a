package org.parasift.spark;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.parasift.io.Documents;
import org.parasift.train.corpus.InputException;
import org.parasift.train.io.Notices;

/**
 * A file of a corpus, wherever Hadoop finds it.
 *
 * @param name its address; of a local file its path, so that messages and ids are those of the command line
 * @param folder the input folder that it was found in, or the one that it lies in if it was named itself; ends with a slash
 * @param length in bytes, packed as it is
 * @param changed when, in milliseconds
 */
record CorpusFile(String name, String folder, long length, long changed) implements Serializable {
    /**
     * The files that some names stand for, sorted.
     *
     * @param names files, folders, or patterns such as {@code crawl/*.warc.gz}
     * @param notices hear of files in folders that are left out
     */
    static List<CorpusFile> find(List<String> names, Configuration configuration, Notices notices) throws IOException {
        List<CorpusFile> found = new ArrayList<>();
        for (String name : names) {
            Path path = new Path(name);
            FileSystem system = path.getFileSystem(configuration);
            // What is there is no pattern: a[1].jsonl.
            FileStatus[] matching = system.exists(path)
                    ? new FileStatus[] {system.getFileStatus(path)}
                    : system.globStatus(path, match -> !isIgnored(match.getName()));
            if (matching == null || matching.length == 0) {
                throw new FileNotFoundException(name + ": no such file or folder");
            }
            for (FileStatus status : matching) {
                if (status.isDirectory()) {
                    addFolder(system, status, status.getPath(), notices, found);
                } else {
                    found.add(of(status, status.getPath().getParent()));
                }
            }
        }
        if (found.isEmpty()) {
            throw new InputException(
                    String.join(", ", names), 0, "no file to read", "text, pages, tables, JSON, crawls or Parquet");
        }
        found.sort(Comparator.comparing(CorpusFile::name));
        return found;
    }

    private static void addFolder(
            FileSystem system, FileStatus folder, Path input, Notices notices, List<CorpusFile> found)
            throws IOException {
        FileStatus[] inside = system.listStatus(folder.getPath());
        Arrays.sort(inside);
        for (FileStatus status : inside) {
            String name = status.getPath().getName();
            if (isIgnored(name)) {
                continue;
            }
            if (status.isDirectory()) {
                addFolder(system, status, input, notices, found);
            } else if (isParquet(name) || Documents.mayHoldRecords(name)) {
                found.add(of(status, input));
            } else {
                notices.skip("a file of another kind", "; name such files to read them", name(status.getPath()));
            }
        }
    }

    /** As Spark does: {@code _SUCCESS} and the like stand beside data, {@code _day=1} is a folder of it. */
    private static boolean isIgnored(String name) {
        return (name.startsWith("_") && !name.contains("="))
                || name.endsWith("._COPYING_")
                || Documents.isIgnored(name);
    }

    private static CorpusFile of(FileStatus status, Path input) {
        String folder = name(input);
        return new CorpusFile(
                name(status.getPath()),
                folder.endsWith("/") ? folder : folder + "/",
                status.getLen(),
                status.getModificationTime());
    }

    /** What a file or folder is called. */
    static String name(Path path) {
        return "file".equals(path.toUri().getScheme()) ? path.toUri().getPath() : path.toString();
    }

    private static boolean isParquet(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".parquet");
    }

    boolean isParquet() {
        return isParquet(name);
    }
}
