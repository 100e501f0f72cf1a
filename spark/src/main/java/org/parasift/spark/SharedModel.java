package org.parasift.spark;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.hadoop.fs.Path;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.SparkSession;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.io.TemplateFile;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.write.Rescue;

/** The models of a job, broadcast as the bytes of their files and parsed once per executor. Thread-safe. */
final class SharedModel implements Serializable {
    private static final long serialVersionUID = 1;

    private final byte[] bytes;
    private final MarkupChoice pages;
    private final Rescue rescue;
    private final HashSet<String> templateSites;
    private final HashSet<CleaningOption> options;
    private transient @Nullable ParagraphClassifier classifier;

    private SharedModel(
            byte[] bytes,
            Model model,
            MarkupChoice pages,
            Rescue rescue,
            Set<String> templateSites,
            Set<CleaningOption> options) {
        this.options = new HashSet<>(options);
        this.templateSites = new HashSet<>(templateSites);
        this.rescue = rescue;
        this.pages = pages;
        this.bytes = bytes;
        // A model that may not clean is refused here, on the driver, instead of in every task.
        this.classifier = pages.applyTo(ParagraphClassifier.of(model));
        ArticleCleaner.of(this.classifier);
    }

    /** Reads a model from the driver's disk or, failing that, from any path that Hadoop can open. */
    static Model read(String name, SparkSession spark) throws IOException {
        File local = new File(name);
        if (local.exists()) {
            return supported(ModelFile.read(local.toPath()));
        }
        try (InputStream in = open(name, spark)) {
            return supported(ModelFile.read(in));
        }
    }

    /** Refuses a model that the executors could not run, because they lack its encoder. */
    private static Model supported(Model model) {
        if (ModelImpl.of(model).engine().recipe().encoder().isPresent()) {
            throw new ModelFormatException(
                    "Spark cannot run a model with a sentence encoder (use parasift predict, or train without --encoder)");
        }
        return model;
    }

    /** Reads a template file, which is found as in {@link #read}. */
    static SiteTemplates readTemplates(String name, SparkSession spark, Consumer<String> warnings) throws IOException {
        File local = new File(name);
        return local.exists()
                ? TemplateFile.read(local.toPath(), warnings)
                : TemplateFile.read(open(name, spark), name, warnings);
    }

    private static InputStream open(String name, SparkSession spark) throws IOException {
        Path path = new Path(name);
        return path.getFileSystem(spark.sparkContext().hadoopConfiguration()).open(path);
    }

    /** Broadcasts another text model with the same settings. */
    Broadcast<SharedModel> with(Model other, SparkSession spark) {
        return of(other, pages, rescue, templateSites, options, spark);
    }

    /** Broadcasts a model and the settings for web pages. */
    static Broadcast<SharedModel> of(Model model, MarkupChoice pages, SparkSession spark) {
        return of(model, pages, Rescue.NONE, Set.of(), Set.of(), spark);
    }

    /** Broadcasts a model, the settings for web pages, the exemptions from the topic filter, the sites of the template file and the options. */
    static Broadcast<SharedModel> of(
            Model model,
            MarkupChoice pages,
            Rescue rescue,
            Set<String> templateSites,
            Set<CleaningOption> options,
            SparkSession spark) {
        try {
            return JavaSparkContext.fromSparkContext(spark.sparkContext())
                    .broadcast(new SharedModel(bytes(model), model, pages, rescue, templateSites, options));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Rescue rescue() {
        return rescue;
    }

    Set<String> templateSites() {
        return templateSites;
    }

    boolean hasSpans() {
        return options.contains(CleaningOption.SPANS);
    }

    boolean writesMarkdown() {
        return options.contains(CleaningOption.MARKDOWN);
    }

    ArticleCleaner cleaner() {
        ArticleCleaner cleaner = rescue.applyTo(ArticleCleaner.of(classifier()));
        return options.contains(CleaningOption.WHOLE_LINES) ? cleaner.wholeLines() : cleaner;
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
        ModelFile.write(supported(model), bytes);
        return bytes.toByteArray();
    }
}
