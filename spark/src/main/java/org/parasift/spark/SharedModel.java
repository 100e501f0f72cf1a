package org.parasift.spark;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import org.apache.hadoop.fs.Path;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.SparkSession;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.io.TemplateFile;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.write.Rescue;

/** The models of a job, broadcast as the bytes of their files and parsed once per executor. Thread-safe. */
final class SharedModel implements Serializable {
    private static final long serialVersionUID = 1;

    private final byte[] bytes;
    private final MarkupChoice pages;
    private final Rescue rescue;
    private transient @Nullable ParagraphClassifier classifier;

    private SharedModel(byte[] bytes, Model model, MarkupChoice pages, Rescue rescue) {
        this.rescue = rescue;
        this.pages = pages;
        this.bytes = bytes;
        this.classifier = pages.applyTo(ParagraphClassifier.of(model));
    }

    /** Reads a model from the driver's disk or, failing that, from any path that Hadoop can open. */
    static Model read(String name, SparkSession spark) throws IOException {
        File local = new File(name);
        if (local.exists()) {
            return ModelFile.read(local.toPath());
        }
        try (InputStream in = open(name, spark)) {
            return ModelFile.read(in);
        }
    }

    /** Adds the templates in a file to those of a model. The file is found as in {@link #read}. */
    static Model withTemplates(Model model, String name, SparkSession spark) throws IOException {
        File local = new File(name);
        SiteTemplates added =
                local.exists() ? TemplateFile.read(local.toPath()) : TemplateFile.read(open(name, spark), name);
        return model.withTemplates(model.templates().plus(added));
    }

    private static InputStream open(String name, SparkSession spark) throws IOException {
        Path path = new Path(name);
        return path.getFileSystem(spark.sparkContext().hadoopConfiguration()).open(path);
    }

    /** Broadcasts another text model with the same settings. */
    Broadcast<SharedModel> with(Model other, SparkSession spark) {
        return of(other, pages, rescue, spark);
    }

    /** Broadcasts a model and the settings for web pages. */
    static Broadcast<SharedModel> of(Model model, MarkupChoice pages, SparkSession spark) {
        return of(model, pages, Rescue.NONE, spark);
    }

    /** Broadcasts a model, the settings for web pages and the exemptions from the topic filter. */
    static Broadcast<SharedModel> of(Model model, MarkupChoice pages, Rescue rescue, SparkSession spark) {
        try {
            return JavaSparkContext.fromSparkContext(spark.sparkContext())
                    .broadcast(new SharedModel(bytes(model), model, pages, rescue));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Rescue rescue() {
        return rescue;
    }

    ArticleCleaner cleaner() {
        return rescue.applyTo(ArticleCleaner.of(classifier()));
    }

    /** Returns the classifier that all tasks in this JVM share. */
    synchronized ParagraphClassifier classifier() {
        ParagraphClassifier read = classifier;
        if (read == null) {
            try {
                read = pages.applyTo(ParagraphClassifier.of(ModelFile.read(new ByteArrayInputStream(bytes))));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            classifier = read;
        }
        return read;
    }

    /** Returns the bytes of a model's file. */
    static byte[] bytes(Model model) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelFile.write(model, bytes);
        return bytes.toByteArray();
    }
}
