package org.parasift.classify;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Separates the story of a web page from its boilerplate by markup and layout, in any language. Two stages of boosted
 * trees give each block the log-odds of spam. Immutable and thread-safe; see {@link ParagraphClassifier#withMarkup}.
 */
public final class MarkupModel {
    private static final List<String> SECTIONS = List.of("MRK1", "MRK2", "OMIT", "MANI");
    /** A column that models have from format version 4 on. */
    private static final String ROLE = "role:note";

    private static @Nullable MarkupModel builtIn;

    private final Trees first;
    private final Trees second;
    private final SortedMap<String, String> manifest;
    private final Set<FixedRule> omitted;

    private MarkupModel(Trees first, Trees second, Map<String, String> manifest, Set<FixedRule> omitted) {
        this.omitted = omitted;
        this.first = first;
        this.second = second;
        this.manifest = Collections.unmodifiableSortedMap(new TreeMap<>(manifest));
    }

    /** {@return the model in this jar, which is read on the first call} */
    public static synchronized MarkupModel builtIn() {
        if (builtIn == null) {
            builtIn = BuiltIn.read("markup.psm", MarkupModel::read);
        }
        return builtIn;
    }

    /**
     * Creates a model from trained trees.
     *
     * @param first trees over the columns of {@link MarkupRows#of}
     * @param second trees over the columns of {@link MarkupRows#secondStage}
     * @param manifest a description of the training data and settings
     * @return the model
     * @throws IllegalArgumentException if the trees have other columns or more than one output
     */
    public static MarkupModel of(Trees first, Trees second, Map<String, String> manifest) {
        WebPage page = new WebPage.Builder().build("", "", PageMetadata.NONE, List.of(), "", "");
        MarkupRows empty = MarkupRows.of(page.tree(), first.columns().contains(ROLE));
        if (first.outputs() != 1
                || second.outputs() != 1
                || !first.columns().equals(empty.columns())
                || !second.columns().equals(empty.secondStage(first).columns())) {
            throw new IllegalArgumentException(
                    "the trees do not fit this version's markup features (retrain the model)");
        }
        return new MarkupModel(first, second, manifest, Set.of());
    }

    /**
     * Reads a model.
     *
     * @param in the bytes that {@link #write} wrote; read to the end and not closed
     * @return the model
     * @throws IOException if reading fails
     * @throws ModelFormatException if the bytes are not a markup model that this version can use
     */
    public static MarkupModel read(InputStream in) throws IOException {
        return readSections(ModelContainer.open(in.readAllBytes()));
    }

    static MarkupModel readSections(ModelReader in) {
        ModelContainer file = new ModelContainer(in, SECTIONS);
        try {
            MarkupModel model = of(
                    new Trees(file.required("MRK1", TreeSection::read)),
                    new Trees(file.required("MRK2", TreeSection::read)),
                    file.required("MANI", ModelContainer::readManifest));
            return new MarkupModel(model.first, model.second, model.manifest, file.omitted());
        } catch (IllegalArgumentException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Writes this model in the {@code .psm} format.
     *
     * @param out receives the bytes; not closed
     * @throws IOException if writing fails
     */
    public void write(OutputStream out) throws IOException {
        ModelContainer.write(hasRoles() || !omitted.isEmpty() ? 4 : 3, this::writeSections, out);
    }

    void writeSections(ModelWriter file) throws IOException {
        file.section("MRK1", to -> TreeSection.write(first.nodes(), to));
        file.section("MRK2", to -> TreeSection.write(second.nodes(), to));
        ModelContainer.writeOmitted(omitted, file);
        file.section("MANI", to -> to.writeMap(manifest, to::writeText, to::writeText));
    }

    /**
     * Switches off a hand-set rule.
     *
     * @param rule a rule {@linkplain FixedRule#isForMarkup for markup}
     * @return the new model
     */
    public MarkupModel without(FixedRule rule) {
        return new MarkupModel(first, second, manifest, rule.addedTo(omitted));
    }

    /** {@return the hand-set rules that are switched off} */
    public Set<FixedRule> omittedRules() {
        return omitted;
    }

    /** {@return a description of the training data and settings} */
    public SortedMap<String, String> manifest() {
        return manifest;
    }

    /** Returns whether the model has the columns and rules of format version 4. */
    boolean hasRoles() {
        return first.columns().contains(ROLE);
    }

    Trees first() {
        return first;
    }

    Trees second() {
        return second;
    }
}
