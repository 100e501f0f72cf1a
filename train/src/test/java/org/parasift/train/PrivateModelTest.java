package org.parasift.train;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.FeatureRecipe;
import org.parasift.text.Article;
import org.parasift.train.tribuo.CorpusDataSource;
import org.tribuo.Model;
import org.tribuo.classification.Label;
import org.tribuo.classification.ensemble.VotingCombiner;
import org.tribuo.classification.sgd.linear.LogisticRegressionTrainer;
import org.tribuo.classification.xgboost.XGBoostClassificationTrainer;
import org.tribuo.ensemble.BaggingTrainer;

/** A saved model, its manifest and its metrics name only features that occur in three different texts. */
class PrivateModelTest {
    private static final String SECRET = "ottoline";
    private static final List<String> STORY = List.of(
            "The minister met the envoy at the border",
            "A minister said that the truce would hold",
            "Troops left the town, the minister said",
            "Parliament ratified the treaty on Monday",
            "Sanctions were lifted after the summit",
            "The rebels freed forty prisoners");

    /** The name is in two different texts, of which one is repeated. */
    private static final List<String> SPAM = List.of(
            "Get a voucher for our newsletter",
            "Your voucher ends at midnight",
            "Claim a voucher with every order",
            "Ask Ottoline Vantrask at 4 Fennel Row",
            "Ask Ottoline Vantrask at 4 Fennel Row",
            "ASK OTTOLINE VANTRASK AT 4  FENNEL ROW",
            "Ottoline sells socks");

    private static final List<String> TEXTS =
            Stream.concat(STORY.stream(), SPAM.stream()).toList();
    private static final List<String> LABELS = TEXTS.stream()
            .map(text -> SPAM.contains(text) ? "spam" : "on-topic")
            .toList();

    @TempDir
    private Path folder;

    @Test
    void aModelFromScratch() throws IOException {
        assertThat(saved(Training.of(TEXTS, LABELS).recipe(FeatureRecipe.texts())))
                .contains("word:voucher", "word:minister")
                .doesNotContain(SECRET, "truce");
    }

    @Test
    @Tag("slow")
    void aFineTunedModel() throws IOException {
        assertThat(saved(Training.of(TEXTS, LABELS))).contains("word:voucher").doesNotContain(SECRET);
    }

    @Test
    void aMultiLabelModel() throws IOException {
        Training training =
                Training.ofMultiLabel(TEXTS, LABELS.stream().map(List::of).toList());

        assertThat(saved(training.recipe(FeatureRecipe.texts()))).doesNotContain(SECRET);
    }

    @Test
    @Tag("slow")
    void boostedTrees() throws IOException {
        List<String> texts = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        for (int copy = 0; copy < 10; copy++) {
            texts.addAll(List.of("Ottoline", "Voucher " + copy, "Talks " + copy, "Truce " + copy, "Treaty " + copy));
            labels.addAll(List.of("spam", "spam", "on-topic", "on-topic", "on-topic"));
        }
        Training training = Training.of(texts, labels).trainer(new XGBoostClassificationTrainer(5));

        assertThat(saved(training.recipe(FeatureRecipe.texts())))
                .contains("voucher", "unnamed+term")
                .doesNotContain(SECRET);
    }

    @Test
    void theParagraphsOfAnArticleAreOneText() throws IOException {
        StringBuilder table = new StringBuilder("article,paragraph,label,text\n");
        for (int article = 0; article < 3; article++) {
            table.append(article + ",0,on-topic,\"" + STORY.get(article) + "\"\n");
            table.append(article + ",1,spam,Get a voucher\n");
        }
        table.append("0,2,spam,Ask Ottoline\n0,3,spam,Call Ottoline\n0,4,spam,Ottoline sells socks\n");
        Path file = Files.writeString(folder.resolve("articles.csv"), table);
        Training training = Training.of(file).fromScratch();

        assertThat(ModelImpl.of(training.run().classifier().model()).names().values())
                .contains("word:voucher")
                .noneMatch(name -> name.contains(SECRET));
    }

    @Test
    void aTribuoModelStillUsesItsRareFeatures() throws IOException {
        Training training = Training.of(TEXTS, LABELS).trainer(bagged(new LogisticRegressionTrainer()));
        assertThat(saved(training, "own.tribuo")).contains("word:voucher").doesNotContain(SECRET);

        Model<Label> model =
                Model.deserializeFromFile(folder.resolve("own.tribuo")).castModel(Label.class);
        assertThat(predict(model, "Ottoline Vantrask")).isEqualTo("spam");
        assertThat(predict(model, "rebels freed prisoners")).isEqualTo("on-topic");
    }

    private static BaggingTrainer<Label> bagged(org.tribuo.Trainer<Label> member) {
        return new BaggingTrainer<>(member, new VotingCombiner(), 9, 1);
    }

    private static String predict(Model<Label> model, String text) {
        var examples = CorpusDataSource.examples(Article.of("", List.of(text)), CorpusDataSource.recipeOf(model));
        return model.predict(examples.get(0)).getOutput().getLabel();
    }

    private String saved(Training training) throws IOException {
        return saved(training, "own.psm");
    }

    /** Returns the content of all saved files in lower case. */
    private String saved(Training training, String name) throws IOException {
        training.run().save(folder.resolve(name));
        StringBuilder content = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                content.append(Files.readString(file, ISO_8859_1));
            }
        }
        return content.toString().toLowerCase(Locale.ROOT);
    }
}
