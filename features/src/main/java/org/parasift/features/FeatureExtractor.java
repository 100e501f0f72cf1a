package org.parasift.features;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/**
 * Extracts the features that a {@link FeatureRecipe} specifies. Immutable and thread-safe.
 *
 * <p>{@link #extract(String)} and {@link #extract(Article)} return new vectors. To avoid allocation, give each thread its own
 * {@link Page} and {@link FeatureVector}, and call {@link #extract(Page, int, FeatureVector)}.
 */
public final class FeatureExtractor {
    /** The buffers for the methods that return new vectors. */
    private record Scratch(Page page, FeatureVector vector) {}

    private final ScratchPool<Scratch> scratch = new ScratchPool<>(() -> new Scratch(new Page(), new FeatureVector()));

    private final Recipe recipe;
    private final @Nullable IdfTable idf;
    private final Extractor extractor;

    FeatureExtractor(Recipe recipe, @Nullable IdfTable idf) {
        if (recipe.featureColumns().isPresent()) {
            throw new IllegalArgumentException(
                    "the recipe has the family 'columns' (expected only families that read the text; remove that line)");
        }
        this.recipe = recipe;
        this.idf = idf;
        this.extractor = idf == null ? recipe.compile() : recipe.compile(idf);
    }

    /**
     * Extracts the features of a text, which counts as one paragraph even if it has line breaks.
     *
     * @param text the text
     * @return a new vector of the features whose value is not 0
     */
    public FeatureVector extract(String text) {
        Objects.requireNonNull(text, "text");
        return scratch.use(buffers -> {
            buffers.page().open(text, tokenizer());
            return newVector(buffers, 0);
        });
    }

    /**
     * Extracts the features of each paragraph in the context of its article.
     *
     * @param article the article
     * @return a new vector for each paragraph, of the features whose value is not 0
     */
    public List<FeatureVector> extract(Article article) {
        Objects.requireNonNull(article, "article");
        return scratch.use(buffers -> {
            buffers.page().open(article, tokenizer());
            return IntStream.range(0, article.paragraphs().size())
                    .mapToObj(paragraph -> newVector(buffers, paragraph))
                    .toList();
        });
    }

    private FeatureVector newVector(Scratch buffers, int paragraph) {
        extract(buffers.page(), paragraph, buffers.vector());
        return buffers.vector().withoutZeros();
    }

    /**
     * Extracts the features of a paragraph into a reusable vector. An n-gram that the IDF lacks is included with the value 0.
     *
     * @param page the open text or article
     * @param paragraph the index of the paragraph
     * @param into the vector to overwrite
     * @throws IndexOutOfBoundsException if the page has no such paragraph
     */
    public void extract(Page page, int paragraph, FeatureVector into) {
        Objects.checkIndex(paragraph, page.paragraphs());
        into.fill(extractor, page, paragraph);
    }

    /**
     * Collects the names of the features that a paragraph can have, for example to build the vocabulary of a corpus.
     *
     * @param page the open text or article
     * @param paragraph the index of the paragraph
     * @param names the collection to add to
     * @throws IndexOutOfBoundsException if the page has no such paragraph
     */
    public void extract(Page page, int paragraph, FeatureNames names) {
        Objects.checkIndex(paragraph, page.paragraphs());
        extractor.extract(page.analyzed(), paragraph, names.keyNames());
    }

    /** {@return the tokenizer with the recipe's tailorings, for opening a {@link Page}} */
    public Tokenizer tokenizer() {
        return extractor.tokenizer();
    }

    /** {@return the recipe, with the weighting that is in effect} */
    public FeatureRecipe recipe() {
        return FeatureRecipe.parse(recipe.toString());
    }

    /** {@return the IDF weights, if there are any; {@code recipe().compile(idf)} restores this extractor} */
    public Optional<Idf> idf() {
        return Optional.ofNullable(idf).map(Idf::new);
    }

    /** {@return the recipe on one line, and the size of the IDF} */
    @Override
    public String toString() {
        String line = recipe.toString().strip().replace("\n", "; ");
        return "FeatureExtractor[" + line + (idf == null ? "" : "; IDF of " + idf.size() + " features") + "]";
    }
}
