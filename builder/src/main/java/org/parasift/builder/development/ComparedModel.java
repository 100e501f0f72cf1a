package org.parasift.builder.development;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Markup;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.text.ParagraphSplitter;

/**
 * One side of a comparison. A text model is combined with the built-in markup model and vice versa, as it would be if it
 * were shipped. The model is kept in serialized form too, so that loading can be timed the same way for any source.
 */
public final class ComparedModel {
    /** Lists the kinds of model files. */
    enum Kind {
        TEXT,
        MARKUP
    }

    private final Kind kind;
    private final byte[] file;
    private final Map<String, String> manifest;
    private final ParagraphClassifier classifier;

    private ComparedModel(Kind kind, byte[] file, Map<String, String> manifest) throws IOException {
        this.kind = kind;
        this.file = file;
        this.manifest = manifest;
        this.classifier = load();
    }

    /** Prepares a text model, whose labels must be {@code on-topic} and {@code spam}. */
    public static ComparedModel of(Model model) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ModelFile.write(model, file);
        return new ComparedModel(Kind.TEXT, file.toByteArray(), model.manifest());
    }

    /** Prepares a markup model. The training data of the text model, which both sides then share, is not checked. */
    public static ComparedModel of(MarkupModel model) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        model.write(file);
        return new ComparedModel(Kind.MARKUP, file.toByteArray(), model.manifest());
    }

    Kind kind() {
        return kind;
    }

    ParagraphClassifier classifier() {
        return classifier;
    }

    ArticleCleaner cleaner() {
        return ArticleCleaner.of(classifier);
    }

    /** Returns what {@code clean --any-topic} leaves of the text in a JSON field. */
    String clean(String field) {
        return cleaner()
                .anyTopic()
                .clean(ParagraphSplitter.split("", HtmlText.ofValue(field)))
                .text();
    }

    /** Deserializes a new copy of the model. */
    ParagraphClassifier load() throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(file);
        if (kind == Kind.TEXT) {
            return ParagraphClassifier.of(ModelFile.read(in)).withMarkup(Markup.BUILT_IN);
        }
        return ParagraphClassifier.builtIn().withMarkup(Markup.read(in));
    }

    /**
     * Returns whether the manifest lists one of these files, given as SHA-256 hashes by name. The name is enough,
     * because a file that was edited after training still has mostly the same texts.
     */
    boolean listsAnyOf(Map<String, String> hashes) {
        return listsAnyOf(manifest, hashes);
    }

    /** Checks files of web pages, which a text model cleans together with the built-in markup model. */
    boolean listsAnyPagesOf(Map<String, String> hashes) {
        return listsAnyOf(hashes)
                || (kind == Kind.TEXT && listsAnyOf(MarkupModel.builtIn().manifest(), hashes));
    }

    /** Returns whether any manifest lists one of these files, by its hash or its name. */
    public static boolean listsAnyOf(Map<String, String> manifest, Map<String, String> hashes) {
        return manifest.entrySet().stream()
                .filter(entry -> entry.getKey().contains("sha256"))
                .anyMatch(entry -> hashes.containsValue(entry.getValue())
                        || hashes.keySet().stream().anyMatch(name -> namesFile(entry.getKey(), name)));
    }

    /** Matches keys such as {@code data.sha256.NAME}, {@code data.sha256.FOLDER/NAME} and {@code sha256 NAME}. */
    private static boolean namesFile(String key, String name) {
        return key.endsWith("sha256." + name) || key.endsWith("sha256 " + name) || key.endsWith("/" + name);
    }
}
