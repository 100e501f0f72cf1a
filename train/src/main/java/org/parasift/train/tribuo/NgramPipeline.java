package org.parasift.train.tribuo;

import com.oracle.labs.mlrg.olcut.config.Config;
import com.oracle.labs.mlrg.olcut.provenance.ConfiguredObjectProvenance;
import com.oracle.labs.mlrg.olcut.provenance.impl.ConfiguredObjectProvenanceImpl;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.train.internal.tribuo.NamedFeatures;
import org.tribuo.Feature;
import org.tribuo.data.text.TextPipeline;

/**
 * A Tribuo text pipeline that extracts word n-grams, such as {@code word:read more}, with Parasift's tokenizer. A pipeline
 * sees one string at a time; use {@link CorpusDataSource} for features that depend on the article. Thread-safe.
 */
public final class NgramPipeline implements TextPipeline {
    /** How the count of an n-gram in a text becomes its value. */
    public enum Tf {
        /** 1 for any count. */
        BINARY,
        /** The count itself. */
        COUNT,
        /** 1 plus the natural logarithm of the count. */
        SUBLINEAR
    }

    @Config(description = "The number of words in the longest n-gram.")
    private int maxOrder = 2;

    @Config(description = "How counts become values: BINARY, COUNT or SUBLINEAR.")
    private Tf tf = Tf.SUBLINEAR;

    @Config(description = "Whether to scale the values of each text to unit length.")
    private boolean normalize = true;

    private Extractor extractor = compile();

    /** Creates a pipeline for words and word pairs, with sublinear counts scaled to unit length. */
    public NgramPipeline() {}

    /**
     * Creates a pipeline with other settings.
     *
     * @param maxOrder the number of words in the longest n-gram
     * @param tf converts counts to values
     * @param normalize whether to scale the values of each text to unit length
     */
    public NgramPipeline(int maxOrder, Tf tf, boolean normalize) {
        this.maxOrder = maxOrder;
        this.tf = tf;
        this.normalize = normalize;
        postConfig();
    }

    @Override
    public void postConfig() {
        extractor = compile();
    }

    private Extractor compile() {
        Orders orders = Orders.of(IntStream.rangeClosed(1, maxOrder).toArray());
        return new Recipe(
                        Set.of(),
                        List.of(new WordGrams(orders)),
                        new Weighting(Weighting.Tf.valueOf(tf.name()), false, normalize))
                .compile();
    }

    /** Returns the n-grams of {@code data}, sorted by name. Unless the tag is empty, names start with it and a hyphen. */
    @Override
    public List<Feature> process(String tag, String data) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(new Article("", data, List.of(new Paragraph(0, 0, 0, data.length()))), extractor.tokenizer());
        return NamedFeatures.of(extractor, page, 0, tag.isEmpty() ? "" : tag + "-", key -> true);
    }

    @Override
    public ConfiguredObjectProvenance getProvenance() {
        return new ConfiguredObjectProvenanceImpl(this, "TextPipeline");
    }
}
