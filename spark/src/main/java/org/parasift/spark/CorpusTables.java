package org.parasift.spark;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.parasift.io.document.Format;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.columns.TableSource;
import org.parasift.io.internal.document.ReadSettings;

/** Lists the files of a corpus by which the driver chooses the columns. */
final class CorpusTables {
    /** Examining a Parquet file or a workbook copies it to the driver's disk. */
    private static final long MAX_COPIED = 256L << 20;

    private CorpusTables() {}

    /** Returns the first files that may be tables, as many as for a folder on the command line. */
    static List<TableSource> first(List<CorpusFile> files, ReadSettings options, Configuration configuration) {
        return files.stream()
                .filter(file -> InputTables.mayHaveColumns(options.format().or(() -> Format.of(file.name()))))
                .limit(InputTables.PER_FOLDER)
                .filter(file -> file.length() <= MAX_COPIED || !isBinary(file, configuration))
                .map(file -> InputTables.of(file.name(), () -> open(file, configuration), options))
                .toList();
    }

    private static boolean isBinary(CorpusFile file, Configuration configuration) {
        try (InputStream in = open(file, configuration)) {
            return TableSource.isBinary(in.readNBytes(TableSource.SIGNATURE));
        } catch (IOException e) {
            return true; // the task that reads it reports why
        }
    }

    private static InputStream open(CorpusFile file, Configuration configuration) throws IOException {
        Path path = CorpusFile.path(file.name());
        return path.getFileSystem(configuration).open(path);
    }
}
