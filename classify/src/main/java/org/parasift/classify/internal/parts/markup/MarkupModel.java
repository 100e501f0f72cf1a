package org.parasift.classify.internal.parts.markup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.internal.format.BuiltIn;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.TreeSection;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.parts.settings.FixedRule;

/**
 * Separates the story of a web page from its boilerplate by markup, layout and wording, in any language. Two stages of
 * boosted trees give each block the log-odds of spam. Immutable and thread-safe.
 */
public final class MarkupModel {
    private static final List<String> SECTIONS = List.of("MRK1", "MRK2", "WORD", "OMIT", "MANI");

    private static @Nullable MarkupModel builtIn;
    private static @Nullable MarkupModel legacy;

    private final BlockModel blocks;
    private final SortedMap<String, String> manifest;

    private MarkupModel(BlockModel blocks, Map<String, String> manifest) {
        this.blocks = blocks;
        this.manifest = Collections.unmodifiableSortedMap(new TreeMap<>(manifest));
    }

    /** {@return the model in this jar, which is read on the first call} */
    public static synchronized MarkupModel builtIn() {
        if (builtIn == null) {
            builtIn = BuiltIn.read("markup.psm", MarkupModel::read);
        }
        return builtIn;
    }

    /** Returns the built-in model of a release, or without one that of 0.3.0, so that a stored text model keeps its predictions. */
    public static synchronized MarkupModel builtInFor(Optional<String> release) {
        if (release.isPresent()) {
            return builtIn();
        }
        if (legacy == null) {
            legacy = BuiltIn.read("markup-0.3.0.psm", MarkupModel::read);
        }
        return legacy;
    }

    /**
     * Creates a model from trained trees, whose second stage also reads the wording of blocks.
     *
     * @param wording one score over the character n-grams of a line, as the model format describes them
     * @param first trees over the columns of {@code MarkupRows.of}
     * @param second trees over the columns of {@code MarkupRows.secondStage}
     * @param manifest a description of the training data and settings
     * @return the model
     * @throws IllegalArgumentException if the trees have other columns, or any part has more than one output
     */
    public static MarkupModel of(LinearWeights wording, Trees first, Trees second, Map<String, String> manifest) {
        Optional<WordingScore> score = Optional.of(new WordingScore(wording));
        return validated(new BlockModel(first.ensemble(), second.ensemble(), Set.of(), score), manifest);
    }

    private static MarkupModel validated(BlockModel blocks, Map<String, String> manifest) {
        ParsedPage page = new PageBuilder().build("", "", PageMetadata.NONE, List.of(), "", "");
        BlockRows empty = blocks.rows(page.tree());
        Ensemble first = blocks.first();
        Ensemble second = blocks.second();
        if (first.outputs() != 1
                || second.outputs() != 1
                || !first.columns().equals(empty.columns())
                || !second.columns()
                        .equals(blocks.secondStage(empty, empty.score(first)).columns())) {
            throw new IllegalArgumentException(
                    "the trees do not fit this version's markup features (retrain the model)");
        }
        return new MarkupModel(blocks, manifest);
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

    public static MarkupModel readSections(ModelReader in) {
        ModelContainer file = new ModelContainer(in, SECTIONS);
        try {
            Ensemble first = new Ensemble(file.required("MRK1", TreeSection::read));
            Ensemble second = new Ensemble(file.required("MRK2", TreeSection::read));
            Optional<WordingScore> wording =
                    file.optional("WORD", from -> new WordingScore(WeightSections.readWeights(from, Optional.empty())));
            SortedMap<String, String> manifest = file.required("MANI", ModelContainer::readManifest);
            return validated(new BlockModel(first, second, FixedRule.readOmitted(file), wording), manifest);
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
        ModelContainer.write(formatVersion(), this::writeSections, out);
    }

    /** Returns the oldest format version that has all sections of this model. */
    public int formatVersion() {
        if (blocks.wording().isPresent()) {
            return 5;
        }
        return blocks.hasRoles() || !omittedRules().isEmpty() ? 4 : 3;
    }

    public void writeSections(ModelWriter file) throws IOException {
        file.section("MRK1", to -> TreeSection.write(blocks.first().nodes(), to));
        file.section("MRK2", to -> TreeSection.write(blocks.second().nodes(), to));
        file.optional(
                "WORD",
                blocks.wording(),
                (score, to) -> WeightSections.writeWeights(score.weights(), Optional.empty(), false, to));
        FixedRule.writeOmitted(omittedRules(), file);
        file.section("MANI", to -> to.writeMap(manifest, to::writeText, to::writeText));
    }

    /**
     * Switches off a hand-set rule.
     *
     * @param rule a rule {@linkplain FixedRule#isForMarkup for markup}
     * @return the new model
     */
    public MarkupModel without(FixedRule rule) {
        Set<FixedRule> omitted = rule.addedTo(omittedRules());
        return new MarkupModel(new BlockModel(blocks.first(), blocks.second(), omitted, blocks.wording()), manifest);
    }

    /** {@return the hand-set rules that are switched off} */
    public Set<FixedRule> omittedRules() {
        return blocks.omittedRules();
    }

    /** {@return a description of the training data and settings} */
    public SortedMap<String, String> manifest() {
        return manifest;
    }

    public BlockModel blocks() {
        return blocks;
    }
}
