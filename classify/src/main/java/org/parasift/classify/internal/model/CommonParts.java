package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.format.MemorySections;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.RecipeSections;
import org.parasift.classify.internal.format.WeightSections;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/**
 * The parts that a model of every kind has, besides its scorer.
 *
 * @param labels the sorted labels; a news model has the standard ones, whatever its results call them
 * @param knowledge the learned tables that the recipe requires
 * @param tuning null if the model is not fine-tuned
 * @param omitted the hand-set rules that are switched off
 */
public record CommonParts(
        Recipe recipe,
        List<String> labels,
        Link link,
        Knowledge knowledge,
        @Nullable FineTuning tuning,
        Set<FixedRule> omitted) {
    public CommonParts {
        labels = List.copyOf(labels);
        if (!labels.equals(List.copyOf(new TreeSet<>(labels)))) {
            throw new IllegalArgumentException("labels " + labels + " (expected sorted, each once)");
        }
        if (recipe.weighting().idf() != knowledge.idf().isPresent()) {
            throw new IllegalArgumentException(
                    recipe.weighting().idf()
                            ? "the recipe requires idf weights"
                            : "the recipe does not use idf weights");
        }
    }

    /** Creates the parts of a newly trained model. */
    public CommonParts(Recipe recipe, List<String> labels, Link link, Knowledge knowledge) {
        this(recipe, labels, link, knowledge, null, Set.of());
    }

    /** Reads the parts. The link is stored with the scorer, so the caller sets it. */
    public static CommonParts read(ModelContainer file) {
        Recipe recipe = RecipeSections.read(file);
        List<String> labels = file.required("LABL", from -> from.readTexts("labels"));
        Knowledge knowledge = new Knowledge(
                file.optional("IDFS", WeightSections::readIdf),
                file.optional("LEXI", MemorySections::readLexicon),
                file.optional("LINE", MemorySections::readMemory),
                file.optional("TEXT", TextScores::read));
        FineTuning tuning = file.optional("FINE", FineTuning::read).orElse(null);
        return new CommonParts(recipe, labels, Link.EITHER, knowledge, tuning, FixedRule.readOmitted(file));
    }

    /** Reads the link at the start of a scorer's section. */
    public static Link readLink(ModelReader from) {
        return Link.values()[from.readChoice(Link.values().length, "link")];
    }

    /** Writes the sections that precede the scorer. */
    void writeFeatures(ModelWriter out) throws IOException {
        RecipeSections.write(recipe, out);
        out.section("LABL", to -> to.writeTexts(labels));
        out.optional("IDFS", knowledge.idf(), WeightSections::writeIdf);
        out.optional("LEXI", knowledge.lexicon(), MemorySections::writeLexicon);
        out.optional("LINE", knowledge.memory(), MemorySections::writeMemory);
        out.optional("TEXT", knowledge.scorer(), TextScores::write);
    }

    /** Returns the oldest format version that has these parts. */
    int formatVersion() {
        if (recipe.encoder().isPresent()) {
            return 9;
        }
        if (!omitted.isEmpty() || recipe.vectorTable().isPresent()) {
            return 4;
        }
        return tuning == null ? 1 : 3;
    }

    /** Throws {@link IllegalArgumentException} unless a scorer's outputs suit the labels and any fine-tuning. */
    void requireMatch(Scorer scorer) {
        boolean one = scorer.outputs() == 1 && labels.size() == 2;
        boolean either = link == Link.EITHER && scorer.outputs() >= 2;
        if (labels.size() < 2 || (!one && !either && scorer.outputs() != labels.size())) {
            throw new IllegalArgumentException(scorer.outputs() + " scores for labels " + labels);
        }
        if (tuning != null && !scorer.acceptsCorrection(link)) {
            throw new IllegalArgumentException("fine-tuning requires trees or a network, with two labels");
        }
    }

    /** Throws {@link IllegalArgumentException} if the link is to choose among scores that a scorer does not have. */
    public void requireScoresToChoose(Scorer scorer) {
        if (link == Link.EITHER && (labels.size() != 2 || scorer.outputs() < 2)) {
            throw new IllegalArgumentException("link EITHER requires two labels and at least two scores, not "
                    + scorer.outputs() + " of " + labels);
        }
    }

    public CommonParts withLink(Link other) {
        return new CommonParts(recipe, labels, other, knowledge, tuning, omitted);
    }

    public CommonParts withKnowledge(Knowledge other) {
        return new CommonParts(recipe, labels, link, other, tuning, omitted);
    }

    /** Adds a correction, which is merged with any earlier one. */
    public CommonParts plus(FineTuning further) {
        return withTuning(tuning == null ? further : tuning.then(further));
    }

    CommonParts withTuning(FineTuning other) {
        return new CommonParts(recipe, labels, link, knowledge, other, omitted);
    }

    CommonParts without(FixedRule rule) {
        return new CommonParts(recipe, labels, link, knowledge, tuning, rule.addedTo(omitted));
    }
}
