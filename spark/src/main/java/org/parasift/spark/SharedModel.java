package org.parasift.spark;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import org.apache.hadoop.fs.Path;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.SparkSession;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;

/**
 * A model on its way to the executors. As a broadcast variable it travels once to each of them, as the bytes of its file, and
 * is read there once, for all tasks; on this machine it need not be. Thread-safe.
 */
final class SharedModel implements Serializable {
    private static final long serialVersionUID = 1;

    private final byte[] bytes;
    private transient @Nullable ParagraphClassifier classifier;

    private SharedModel(byte[] bytes, Model model) {
        this.bytes = bytes;
        this.classifier = ParagraphClassifier.of(model);
    }

    /** Reads a model from the driver's disk or, failing that, from any path that Hadoop can open. */
    static Model read(String name, SparkSession spark) throws IOException {
        File local = new File(name);
        if (local.exists()) {
            return ModelFile.read(local.toPath());
        }
        Path path = new Path(name);
        try (InputStream in =
                path.getFileSystem(spark.sparkContext().hadoopConfiguration()).open(path)) {
            return ModelFile.read(in);
        }
    }

    /** Sends a model out. */
    static Broadcast<SharedModel> of(Model model, SparkSession spark) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            ModelFile.write(model, bytes);
            return org.apache.spark.api.java.JavaSparkContext.fromSparkContext(spark.sparkContext())
                    .broadcast(new SharedModel(bytes.toByteArray(), model));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same classifier for all that ask on this machine. */
    synchronized ParagraphClassifier classifier() {
        ParagraphClassifier read = classifier;
        if (read == null) {
            try {
                read = ParagraphClassifier.of(ModelFile.read(new ByteArrayInputStream(bytes)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            classifier = read;
        }
        return read;
    }
}
