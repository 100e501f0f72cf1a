package org.parasift.classify.internal.model;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.TreeSection;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.template.TemplateSection;
import org.parasift.features.internal.learned.Knowledge;

/** Reads and writes the file of a text model. It selects the {@link Engine}, which handles its own sections. */
public final class ModelSections {
    /** The sections that a file may have, in their order. */
    public static final List<String> TAGS = List.of(
            "ENCD", "VECS", "RECP", "LABL", "IDFS", "LEXI", "LINE", "TEXT", "LINR", "TREE", "RUNS", "CTXT", "NETW",
            "TOPC", "TOPV", "TOPX", "FINE", "LANG", "LGID", "SEGM", "UNRL", "UNRT", "UNRO", "WORD", "TGHT", "OFFT",
            "INSR", "SNGL", "PAGE", "PASS", "OMIT", "TMPL", "CALI", "POLI", "RULE", "THRS", "ALIA", "MANI", "NAME",
            "STRG", "GOLD");

    private static final int TEMPLATES_VERSION = 5;

    private ModelSections() {}

    /** Reads the whole file of a model. */
    public static ModelImpl parse(byte[] bytes) {
        return read(ModelContainer.open(bytes));
    }

    /** Reads a model and verifies its self-checks. */
    public static ModelImpl read(ModelReader in) {
        ModelImpl model = readUnverified(in);
        try {
            SelfChecks.verify(model);
            return model;
        } catch (IllegalArgumentException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Reads a model that the build has validated. Its optional parts are decoded on first use. */
    public static ModelImpl readTrusted(ModelReader in) {
        return readUnverified(in.trusted());
    }

    private static ModelImpl readUnverified(ModelReader in) {
        ModelContainer file = new ModelContainer(in, TAGS);
        try {
            Engine engine = readEngine(file);
            SiteTemplates templates = file.optional("TMPL", TemplateSection::read)
                    .map(SiteTemplates::of)
                    .orElse(SiteTemplates.NONE);
            ModelMetadata metadata =
                    ModelMetadata.read(file, engine.common().labels().size());
            Optional<String> unread = file.firstUnread();
            if (unread.isPresent()) {
                throw new ModelFormatException("section " + unread.get() + " does not belong in this kind of model ("
                        + ModelDescription.kind(engine) + ")");
            }
            return ModelImpl.of(engine, templates, metadata);
        } catch (IllegalArgumentException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Engine readEngine(ModelContainer file) {
        CommonParts common = CommonParts.read(file);
        if (Stream.of("LINR", "TREE", "NETW").filter(file::has).count() != 1) {
            throw new ModelFormatException("expected exactly one of the sections LINR, TREE and NETW");
        }
        if (file.has("NETW")) {
            return NetworkEngine.read(file, common);
        }
        return file.has("LINR") ? LinearEngine.read(file, common) : readTrees(file, common);
    }

    private record LinkedTrees(Link link, Ensemble trees) {}

    /** The trees of a Tribuo trainer score labels directly, in one stage and without learned tables. Others are old. */
    private static Engine readTrees(ModelContainer file, CommonParts common) {
        LinkedTrees first = file.required(
                "TREE", from -> new LinkedTrees(CommonParts.readLink(from), TreeSection.readEnsemble(from)));
        CommonParts linked = common.withLink(first.link);
        boolean isOld = first.link == Link.EITHER
                || !common.knowledge().equals(Knowledge.NONE)
                || file.has("RUNS")
                || file.has("CTXT");
        if (!isOld) {
            return new BoostedEngine(linked, first.trees);
        }
        TreeScorer scorer = TreeScorer.read(file, first.trees);
        return first.link == Link.EITHER
                ? new NewsTreeEngine(linked, scorer, NewsParts.read(file))
                : new LabelTreeEngine(linked, scorer);
    }

    /** Writes the whole file of a model. */
    public static void write(Model model, OutputStream out) throws IOException {
        ModelImpl own = ModelImpl.of(model);
        ModelContainer.write(version(own), to -> writeSections(own, to), out);
    }

    public static byte[] bytes(Model model) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(model, bytes);
        } catch (IOException e) {
            throw new IllegalStateException("writing into memory", e);
        }
        return bytes.toByteArray();
    }

    /** Returns the oldest format version that has all of a model's sections, so that older releases can read it. */
    public static int version(Model model) {
        ModelImpl own = ModelImpl.of(model);
        int version = Math.max(own.engine().formatVersion(), own.metadata().formatVersion());
        version = Math.max(version, own.engine().recipe().formatVersion());
        return own.templates().isEmpty() ? version : Math.max(version, TEMPLATES_VERSION);
    }

    private static void writeSections(ModelImpl model, ModelWriter out) throws IOException {
        model.engine().write(out);
        if (!model.templates().isEmpty()) {
            out.section("TMPL", to -> TemplateSection.write(model.templates().list(), to));
        }
        model.metadata().withSelfChecks(SelfChecks.current(model)).write(out);
    }
}
