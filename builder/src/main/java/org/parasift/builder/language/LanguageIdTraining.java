package org.parasift.builder.language;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.LanguageSection;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.language.SampleScorer;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.family.CharGrams;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.BinaryRelevance;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;

/** Trains the language identifier: one linear SVM per language. The same data and seed give the same bytes. */
public final class LanguageIdTraining {
    private static final FeatureFamily CHARACTERS = new CharGrams(Orders.of(2, 3, 4));
    private static final FeatureFamily WORDS = new WordGrams(Orders.of(1));

    /** The solver's stopping tolerance. It is loose because the weights are rounded and pruned afterwards. */
    private static final double TOLERANCE = 0.4;

    private final Settings settings;
    private final List<Example> rows = new ArrayList<>();
    private final List<String> languageOfRow = new ArrayList<>();

    private LanguageIdTraining(LanguageIdData data, Settings settings) {
        this.settings = settings;
        data.samples().forEach((language, texts) -> {
            for (String text : texts) {
                rows.add(Example.ofText(Integer.toString(rows.size()), text, "sample", ""));
                languageOfRow.add(language);
            }
        });
    }

    /** Trains the identifier; throws {@link TooFewRowsException} unless the data has English and another language. */
    public static LanguageIdModel fit(LanguageIdData data, Settings settings) throws IOException {
        List<String> codes = data.samples().keySet().stream()
                .filter(code -> !code.equals(LanguageIdData.NO_LANGUAGE))
                .toList();
        if (codes.size() < 2 || !codes.contains(LanguageDetector.ENGLISH)) {
            throw new TooFewRowsException(
                    "text in the languages " + codes + " (expected English and at least one other)");
        }
        LanguageIdTraining training = new LanguageIdTraining(data, settings);
        LearnedDetector detector = new LearnedDetector(
                codes,
                training.fit(codes, CHARACTERS, "language-id.characters"),
                training.fit(List.of(LanguageDetector.ENGLISH), WORDS, "language-id.english-words"),
                settings.number("language-id.score-margin"),
                settings.number("language-id.lead-margin"));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        LanguageSection.writeFile(detector, file);
        return ModelFile.readLanguageIdModel(new ByteArrayInputStream(file.toByteArray()));
    }

    private SampleScorer fit(List<String> codes, FeatureFamily family, String settingsPrefix) {
        Recipe recipe = new Recipe(Set.of(), List.of(family), Weighting.BINARY_L2);
        IntFunction<List<String>> labelsOfRow =
                row -> codes.contains(languageOfRow.get(row)) ? List.of(languageOfRow.get(row)) : List.of();
        TrainerSpec svm = new TrainerSpec.LibLinear(
                TrainerSpec.LibLinear.Loss.SVM, settings.number(settingsPrefix + ".cost"), TOLERANCE, false);
        BinaryRelevance.Fit fit = new BinaryRelevance(
                        codes, rows, labelsOfRow, recipe, settings.integer(settingsPrefix + ".size"))
                .fit(svm, settings.seed());
        return new SampleScorer(recipe, SparseWeights.of(fit.keys(), fit.perLabel()));
    }
}
