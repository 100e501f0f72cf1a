package org.parasift.classify.internal.legacy.columns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.StoredTrees;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.tree.UsedColumns;
import org.parasift.classify.internal.model.TreeParts;

class VoiceColumnsTest {
    private static final String STORY = """
            Peru and Ecuador reopen their border after a dispute over smuggled fuel
            Peru and Ecuador have reopened the border bridge at Huaquillas, the foreign ministries of both countries said on Monday.
            Lima accuses its neighbour of ignoring gangs that carry cheap fuel across the river at night, which Quito denies.
            "Nobody here wants a new conflict between our armies," the Ecuadorian defence minister told reporters in Quito.
            The two countries fought a short war over the frontier in 1995 and signed a peace treaty three years later.
            """;

    private final VoiceColumns voice = new VoiceColumns();

    private float value(String column, int paragraph, String... texts) {
        voice.open(texts.length, UsedColumns.ALL);
        for (String text : texts) {
            voice.add(text, 0, 0);
        }
        float[] row = new float[VoiceColumns.NAMES.size()];
        voice.fill(paragraph, row, 0);
        return row[VoiceColumns.NAMES.indexOf(column)];
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            line:we       | 2 | We need our readers.
            line:we       | 0 | The US warned Iran.
            line:we       | 0 | “We will defend our border,” he said.
            line:we       | 0 | 'We won't give up our land,' he said.
            line:we       | 1 | "No," he said, and we believed him.
            line:you      | 1 | Iran's rulers won't tell you
            line:i        | 0 | Iñárritu émigré
            line:reported | 2 | "No," he said.
            """)
    void countsWordsOutsideQuotations(String column, float expected, String text) {
        assertThat(value(column, 0, text)).isEqualTo(expected);
    }

    @Test
    void distinguishesAChangeOfVoiceFromAnOpinionColumn() {
        String news = "The two armies withdrew from the river.";
        String personal = "I do not think that we can trust them.";
        assertThat(value("context:personal-before", 2, news, news, personal))
                .isLessThan(value("context:personal-before", 2, personal, personal, personal));
    }

    @Test
    void storedModelsWithoutTheseColumnsStillLoad() {
        Model model = StoredTrees.model();
        List<String> all = TreeParts.secondColumns(model);
        List<String> older = all.subList(0, all.indexOf(VoiceColumns.NAMES.get(0)));
        Trees trees = Trees.builder(older, new double[] {3, -9}).build();
        List<Verdict> verdicts = ArticleCleaner.of(
                        ParagraphClassifier.of(TreeParts.withSecondStage(model.anySubject(), trees)))
                .clean("The two armies withdrew from the river.\nThey will meet again on Monday.")
                .verdicts();
        assertThat(verdicts).extracting(Verdict::label).containsExactly("spam", "spam");
    }

    @Test
    void storedModelsWithoutVoiceColumnsKeepTheirPredictions() {
        String joined = "Follow us on Twitter @AndesDaily Ecuador denies the charge and wants an apology.";
        List<String> columns = TreeParts.secondColumns(StoredTrees.model());
        List<String> older = columns.subList(0, columns.indexOf(VoiceColumns.NAMES.get(0)));
        assertThat(byWordsAlone(columns).clean(STORY + joined).text()).contains(joined);
        assertThat(byWordsAlone(older).clean(STORY + joined).text()).doesNotContain(joined);
    }

    /** Replaces the second stage with one split on the spam text score. */
    private static ArticleCleaner byWordsAlone(List<String> columns) {
        Trees.Node split = new Trees.Node.Split(
                columns.indexOf("text:spam"), -1.5f, true, new Trees.Node.Leaf(-5, 1), new Trees.Node.Leaf(5, 1));
        Trees trees =
                Trees.builder(columns, new double[] {0, -9}).tree(0, split).build();
        Model model = TreeParts.withSecondStage(StoredTrees.model().anySubject(), trees);
        return ArticleCleaner.of(ParagraphClassifier.of(model));
    }
}
