package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.TribuoTrainers;
import org.parasift.train.internal.options.Candidate;

/** Lists the settings that a run with a sentence encoder compares with the default: the encoder with words, and alone. */
final class EncoderCandidates {
    /** The suffix of a recipe's name that says that it also reads the encoder. */
    static final String WITH_ENCODER = "+encoder";

    private static final int COST_ALONE = 3;
    private static final int COST_WITH_WORDS = 10;

    /** With more rows, the words are more reliable, so the vector gets less weight than they have. */
    private static final int FEW_ROWS = 400;

    private static final double REDUCED_SCALE = 0.7;

    /**
     * The limit of rows times models for Tribuo's trainer, which copies each value into an object for every model. Above it,
     * Parasift's solver fits the same regression several times as fast.
     */
    private static final int MAX_TRIBUO_ROWS = 50_000;

    private EncoderCandidates() {}

    /** Lists the candidates, the preferred one first. Multi-label data has one model per label. */
    static List<Candidate> of(Corpus corpus, SentenceEncoder encoder, int models) {

        long rows = corpus.counted().size();
        VectorTable table = VectorTable.ofEncoder(encoder);
        Recipe alone = new Recipe(Set.of(), List.of(new VectorColumns(table)), Weighting.BINARY);
        Recipe words = Recipe.named("texts").orElseThrow();
        List<FeatureFamily> both = new ArrayList<>(words.families());
        both.add(new VectorColumns(table, rows <= FEW_ROWS ? 1 : REDUCED_SCALE, true));
        Recipe combined = new Recipe(words.tailorings(), both, words.weighting());
        String name = "texts" + WITH_ENCODER;
        return List.of(
                new Candidate(trainer(COST_WITH_WORDS, rows * models), combined, name),
                new Candidate(trainer(COST_ALONE, rows * models), alone, "encoder"));
    }

    private static TrainerSpec trainer(int cost, long rows) {
        return rows <= MAX_TRIBUO_ROWS
                ? new TrainerSpec.Tribuo(TribuoTrainers.logisticRegression(cost))
                : TrainerSpec.parse("liblinear(cost=" + cost + ")");
    }
}
