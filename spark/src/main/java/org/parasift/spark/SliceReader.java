package org.parasift.spark;

import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkContext;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;
import org.apache.spark.util.TaskCompletionListener;
import org.parasift.io.Documents;
import org.parasift.io.document.ReadOptions;

/** Opens slices on an executor, by the readers of the command line. */
final class SliceReader implements Serializable {
    private static final long serialVersionUID = 1;

    /** On this machine a task is tried once, unless the second number says otherwise. */
    private static final Pattern LOCAL = Pattern.compile("local(?:\\[[^,]+(?:,\\s*([0-9]+)\\s*)?])?");

    private final Broadcast<SerializableConfiguration> configuration;
    private final ReadOptions options;
    private final String above;

    /** How often a task is tried. */
    private final int attempts;

    /**
     * Opens files as some options say.
     *
     * @param above the folder that all of them lie in; ends with a slash
     */
    SliceReader(SparkContext context, ReadOptions options, String above) {
        this.above = above;
        this.configuration = JavaSparkContext.fromSparkContext(context)
                .broadcast(new SerializableConfiguration(context.hadoopConfiguration()));
        this.options = options;
        Matcher local = LOCAL.matcher(context.master());
        this.attempts = !local.matches()
                ? context.conf().getInt("spark.task.maxFailures", 4)
                : local.group(1) == null ? 1 : Integer.parseInt(local.group(1));
    }

    /** The records of a slice, one at a time in memory. They are closed when the task ends. */
    Documents records(Slice slice) {
        Documents documents =
                Documents.of(slice.files(), above, options.fromLine(slice.firstLine()), name -> open(name, slice));
        TaskCompletionListener close = context -> close(documents);
        TaskContext.get().addTaskCompletionListener(close);
        return documents;
    }

    private static void close(Documents documents) {
        try {
            documents.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the end of a Parquet file tells. One that cannot be read is tried again, as {@link #open} does. */
    ParquetFooter footer(String file) throws IOException {
        try {
            return ParquetFooter.of(file, path(file), configuration.value().value());
        } catch (IOException | RuntimeException e) { // Parquet throws both
            if (!isLastAttempt()) {
                throw e;
            }
            return ParquetFooter.damaged(file, e);
        }
    }

    private boolean isLastAttempt() {
        return TaskContext.get().attemptNumber() + 1 >= attempts;
    }

    /** The bytes of a slice of one file. */
    InputStream open(Slice slice) throws IOException {
        return open(slice.files().get(0), slice);
    }

    /** The address of a file, of a local one too, whatever Hadoop takes for the usual file system. */
    static Path path(String name) {
        return name.startsWith("/") ? new Path("file", null, name) : new Path(name);
    }

    /** The same as Spark wants it: as a pattern, in which a backslash makes a character stand for itself. */
    static String pattern(String name) {
        return path(name.replaceAll("[\\[\\]{}*?\\\\]", "\\\\$0")).toString();
    }

    /**
     * A file from where a slice begins to where it ends. What cannot be read is a bad record, but not before the task has been
     * tried again: the storage may have been busy.
     */
    private InputStream open(String name, Slice slice) throws IOException {
        boolean last = isLastAttempt();
        try {
            Path path = path(name);
            FSDataInputStream in =
                    path.getFileSystem(configuration.value().value()).open(path);
            in.seek(slice.from());
            InputStream bounded = BoundedInputStream.builder()
                    .setInputStream(in)
                    .setMaxCount(slice.to() - slice.from())
                    .get();
            return new ProxyInputStream(bounded) {
                @Override
                protected void handleIOException(IOException e) throws IOException {
                    throw failed(e, last);
                }
            };
        } catch (IOException e) {
            throw failed(e, last);
        }
    }

    /** Documents make a record of the exception that they know, and leave the other one to Spark. */
    private static IOException failed(IOException e, boolean last) {
        if (!last) {
            throw new IllegalStateException(e);
        }
        return e;
    }
}
