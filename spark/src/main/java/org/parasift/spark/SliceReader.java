package org.parasift.spark;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.serializers.JavaSerializer;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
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
import org.parasift.io.internal.columns.ColumnSelector;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.input.InputDocuments;

/** Opens slices on an executor with the command line's readers. */
final class SliceReader implements Serializable {
    private static final long serialVersionUID = 1;

    /** A local master tries each task once, unless its second number says otherwise. */
    private static final Pattern LOCAL = Pattern.compile("local(?:\\[[^,]+(?:,\\s*([0-9]+)\\s*)?])?");

    private final Broadcast<SerializableConfiguration> configuration;
    private final ReadSettings options;
    private final String above;

    /** The ids of the files that share a name, which no task could tell from its own files. */
    private final Broadcast<SharedIds> ids;

    private final boolean checksTexts;

    /** The number of attempts per task. */
    private final int attempts;

    @DefaultSerializer(JavaSerializer.class) // Kryo 4 cannot serialize records
    private record SharedIds(HashMap<String, FileId> byFile) implements Serializable {}

    /**
     * Creates a reader with the given options.
     *
     * @param files the names of all files
     * @param above the common folder of all files; ends with a slash
     * @param checksTexts whether to warn about a text column without texts
     */
    SliceReader(SparkContext context, ReadSettings options, List<String> files, String above, boolean checksTexts) {
        this.checksTexts = checksTexts;
        this.above = above;
        this.configuration = JavaSparkContext.fromSparkContext(context)
                .broadcast(new SerializableConfiguration(context.hadoopConfiguration()));
        this.ids = JavaSparkContext.fromSparkContext(context)
                .broadcast(new SharedIds(new HashMap<>(InputDocuments.ids(files, above, options))));
        this.options = options;
        Matcher local = LOCAL.matcher(context.master());
        this.attempts = !local.matches()
                ? context.conf().getInt("spark.task.maxFailures", 4)
                : local.group(1) == null ? 1 : Integer.parseInt(local.group(1));
    }

    /** Streams the records of a slice. They are closed when the task ends. */
    InputDocuments records(Slice slice) {
        // Only files of separate texts are split, and a part must not decide otherwise.
        ReadSettings own = slice.isPart() ? options.withArticle("") : options;
        InputDocuments documents = InputDocuments.of(
                slice.files(),
                above,
                ids.value().byFile(),
                own.fromLine(slice.firstLine()),
                name -> open(name, slice.from(), slice.to()));
        documents.selectingColumns(checksTexts ? ColumnSelector.BY_NAME : ColumnSelector.UNCHECKED);
        TaskCompletionListener close = context -> close(documents);
        TaskContext.get().addTaskCompletionListener(close);
        return documents;
    }

    /** Returns whether the first of some files that has records can be read in parts, which paragraph rows cannot. */
    boolean hasSeparateTexts(List<String> files) {
        for (String file : files) {
            Optional<Boolean> answer = InputTables.of(file, () -> open(file, 0, Long.MAX_VALUE), options)
                    .hasSeparateTexts(options);
            if (answer.isPresent()) {
                return answer.get();
            }
        }
        return true;
    }

    boolean checksTexts() {
        return checksTexts;
    }

    static <T> Stream<T> stream(Iterator<T> records) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(records, Spliterator.ORDERED), false);
    }

    static void close(InputDocuments documents) {
        try {
            documents.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a Parquet footer, retrying errors as {@link #open} does. */
    ParquetFooter footer(String file) throws IOException {
        try {
            return ParquetFooter.of(
                    file, CorpusFile.path(file), configuration.value().value());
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

    /** Returns the URI as a Spark glob pattern, with special characters escaped. */
    static String pattern(String name) {
        return CorpusFile.path(name.replaceAll("[\\[\\]{}*?\\\\]", "\\\\$0")).toString();
    }

    /**
     * Streams a range of a file. A read error becomes a failed record only on the task's last attempt, because it may be
     * transient.
     */
    InputStream open(String name, long from, long to) throws IOException {
        boolean last = isLastAttempt();
        try {
            Path path = CorpusFile.path(name);
            FSDataInputStream in =
                    path.getFileSystem(configuration.value().value()).open(path);
            in.seek(from);
            InputStream bounded = BoundedInputStream.builder()
                    .setInputStream(in)
                    .setMaxCount(to - from)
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

    /** Documents turns an IOException into a failed record; an unchecked one makes Spark retry the task. */
    private static IOException failed(IOException e, boolean last) {
        if (!last) {
            throw new IllegalStateException(e);
        }
        return e;
    }
}
