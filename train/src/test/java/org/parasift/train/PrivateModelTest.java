package org.parasift.train;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Template;
import org.parasift.classify.WordEffect;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.template.TemplateKeys;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.parts.unrelated.WordPairs;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.adapt.SiteAdapter;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;
import org.parasift.train.internal.topic.TopicTraining;
import org.parasift.train.tribuo.CorpusDataSource;
import org.tribuo.Model;
import org.tribuo.classification.Label;
import org.tribuo.classification.ensemble.VotingCombiner;
import org.tribuo.classification.sgd.linear.LogisticRegressionTrainer;
import org.tribuo.classification.xgboost.XGBoostClassificationTrainer;
import org.tribuo.ensemble.BaggingTrainer;

/** A saved model, its manifest and its metrics have no word pair or private word of fewer than three texts, by name or by key. */
class PrivateModelTest {
    private static final String SECRET = "ottoline";
    private static final String PHONE = "5550142";

    /** Of its words and pairs, only single public words may be stored. */
    private static final String PLANTED = "Ask Ottoline Vantrask on " + PHONE + " about garden socks";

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
            PLANTED,
            PLANTED,
            "ASK OTTOLINE VANTRASK ON  " + PHONE + " ABOUT GARDEN SOCKS",
            "Ottoline sells socks");

    private static final List<String> TEXTS =
            Stream.concat(STORY.stream(), SPAM.stream()).toList();
    private static final List<String> LABELS = TEXTS.stream()
            .map(text -> SPAM.contains(text) ? "spam" : "on-topic")
            .toList();

    @TempDir
    private Path folder;

    @TempDir
    private Path input;

    @Test
    void aModelFromScratch() throws IOException {
        assertThat(saved(Training.of(TEXTS, LABELS).recipe(FeatureRecipe.texts())))
                .contains("word:voucher", "word:minister");
        assertPrivate();
    }

    @Test
    @Tag("slow")
    void aModelThatIsFineTunedOnATable() throws IOException {
        // Enough rows that the copies of a text fall into different synthetic articles.
        List<String> texts = new ArrayList<>(TEXTS);
        texts.addAll(Collections.nCopies(8, PLANTED));
        List<String> labels = new ArrayList<>(LABELS);
        labels.addAll(Collections.nCopies(8, "spam"));

        assertThat(saved(Training.of(texts, labels))).contains("word:voucher");
        assertPrivate();
    }

    @Test
    @Tag("slow")
    void aModelThatIsFineTunedOnArticles() throws IOException {
        StringBuilder table = new StringBuilder("article,paragraph,label,text\n");
        for (int article = 0; article < STORY.size(); article++) {
            String id = SECRET + article;
            table.append(id + ",0,on-topic,\"" + STORY.get(article) + ".\"\n");
            table.append(id + ",1,spam,Subscribe for a voucher\n");
            table.append(article < 2 ? id + ",2,spam," + PLANTED + "\n" : "");
        }

        assertThat(saved(Training.of(Files.writeString(input.resolve("articles.csv"), table))))
                .contains("fine-tuning (tribuo", "word:subscribe");
        assertPrivate();
    }

    @Test
    void anAdaptedModel() throws IOException {
        List<Article> site = IntStream.range(0, STORY.size())
                .mapToObj(i -> Article.of(
                        SECRET + i,
                        List.of(
                                STORY.get(i) + ", according to officials who were briefed on the matter.",
                                "Reporting by Ottoline Vantrask" + (char) ('a' + i) + "; editing by Ann Lee",
                                "Subscribe to our newsletter on " + PHONE + i,
                                "Read also: " + STORY.get((i + 1) % STORY.size()) + " with Ottoline")))
                .toList();
        Corpus unlabelled = new Corpus("site", "site", false, List.of(), List.of(), new TreeMap<>(), 0);

        var adapted = new SiteAdapter(
                        ParagraphClassifier.builtIn().model(),
                        site.stream().map(ArticleContext::of).toList())
                .adapted(unlabelled, 1);
        Files.write(folder.resolve("adapted.psm"), ModelSections.bytes(adapted));

        assertThat(adapted.templates().list()).extracting(Template::match).contains(Template.Match.values());
        assertPrivate();
    }

    @Test
    void aTopicModel() throws IOException {
        List<TopicArticle> articles = new ArrayList<>();
        for (int i = 0; i < TEXTS.size(); i++) {
            TopicLabel label = i < STORY.size() ? TopicLabel.GEOPOLITICS : TopicLabel.OTHER;
            articles.add(new TopicArticle("a" + i, "", "", "", TEXTS.get(i), label, 1));
        }

        TopicModel topic = TopicTraining.fit("talks", articles, "en", VectorTable.builtIn(), 1);
        ModelImpl model = NewsModel.of(ParagraphClassifier.builtIn().model()).withTopic(topic);
        Files.write(folder.resolve("topic.psm"), ModelSections.bytes(model));

        assertThat(content()).contains(stemOf("voucher")).doesNotContain(stemOf("Ottoline"), stemOf("Vantrask"));
        assertPrivate();
    }

    private static String stemOf(String word) {
        AnalyzedPage page = new AnalyzedPage();
        page.open(word, Tokenizer.standard());
        return bytesOf(new ArticleWords().count(page, "").key(0));
    }

    @Test
    void aMultiLabelModel() throws IOException {
        Training training =
                Training.ofMultiLabel(TEXTS, LABELS.stream().map(List::of).toList());

        assertThat(saved(training.recipe(FeatureRecipe.texts()))).contains("mlab");
        assertPrivate();
    }

    @Test
    @Tag("slow")
    void boostedTrees() throws IOException {
        List<String> texts = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        for (int copy = 0; copy < 10; copy++) {
            texts.addAll(List.of(PLANTED, "Voucher " + copy, "Talks " + copy, "Truce " + copy, "Treaty " + copy));
            labels.addAll(List.of("spam", "spam", "on-topic", "on-topic", "on-topic"));
        }
        Training training = Training.of(texts, labels).trainer(new XGBoostClassificationTrainer(5));

        assertThat(saved(training.recipe(FeatureRecipe.texts()))).contains("voucher");
        assertPrivate();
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

        assertThat(training.run().classifier().strongestWords("spam"))
                .map(WordEffect::word)
                .contains("voucher")
                .noneMatch(name -> name.contains(SECRET));
    }

    @Test
    void aTribuoModel() throws IOException {
        Training training = Training.of(TEXTS, LABELS).trainer(bagged(new LogisticRegressionTrainer()));
        assertThat(saved(training, "own.tribuo")).contains("word:voucher").doesNotContain("key:", "garden socks");
        assertPrivate();
        Model<Label> model =
                Model.deserializeFromFile(folder.resolve("own.tribuo")).castModel(Label.class);
        assertThat(predict(model, "garden socks")).isEqualTo("spam");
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
        return content().toLowerCase(Locale.ROOT);
    }

    /** Searches the saved files for the planted name and number, the keys of their words and pairs, and the key of their line. */
    private void assertPrivate() throws IOException {
        String content = content();
        Map<String, String> secrets = new TreeMap<>();
        Recipe.texts().compile().names(PLANTED).byKey().forEach((key, name) -> {
            if (name.matches("word:(.* .*|ottoline|vantrask|" + PHONE + ")")) {
                secrets.put(name, bytesOf(key));
                secrets.put(name + " in hexadecimal", Long.toHexString(key));
            }
        });
        TemplateKeys line = new TemplateKeys();
        line.open(PLANTED);
        secrets.put("the line", bytesOf(line.key(Template.Match.WORDS)));
        secrets.put("the rows of its pairs", rowsOfPairs());

        assertThat(storedFeatures()).noneMatch(name -> name.matches("word:(.* .*|ottoline|vantrask|" + PHONE + ")"));
        assertThat(secrets).containsKeys("word:ottoline vantrask", "word:garden socks", "word:" + PHONE);
        assertThat(secrets.keySet().stream().filter(name -> content.contains(secrets.get(name))))
                .isEmpty();
        assertThat(Stream.of(SECRET, "vantrask", PHONE).filter(content.toLowerCase(Locale.ROOT)::contains))
                .isEmpty();
    }

    /** Looks up the planted features in a linear model's IDF, which has every stored one. A search of the file
     * would miss its shortened keys. */
    private List<String> storedFeatures() throws IOException {
        Path file = folder.resolve("own.psm");
        List<String> found = new ArrayList<>();
        // A multi-label model has whole keys.
        if (!Files.exists(file) || ModelContainer.isMultiLabel(Files.readAllBytes(file))) {
            return found;
        }
        Optional<IdfTable> idf =
                ModelImpl.of(ModelFile.read(file)).engine().common().knowledge().idf();
        idf.ifPresent(table -> {
            Recipe.texts().compile().names(PLANTED).byKey().forEach((key, name) -> {
                if (table.table().row(key) >= 0) {
                    found.add(name);
                }
            });
            assertThat(found).as("public words of the planted line").isNotEmpty();
        });
        return found;
    }

    private static String rowsOfPairs() {
        AnalyzedPage page = new AnalyzedPage();
        page.open(PLANTED, Tokenizer.standard());
        WordPairs pairs = new WordPairs();
        pairs.read(page, 0, 0);
        ByteBuffer rows = ByteBuffer.allocate(Integer.BYTES * pairs.size());
        IntStream.range(0, pairs.size()).map(pairs::row).sorted().forEach(rows::putInt);
        return new String(rows.array(), ISO_8859_1);
    }

    private static String bytesOf(long key) {
        return new String(ByteBuffer.allocate(Long.BYTES).putLong(key).array(), ISO_8859_1);
    }

    /** Returns the bytes of all saved files as characters. */
    private String content() throws IOException {
        StringBuilder content = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                content.append(Files.readString(file, ISO_8859_1));
            }
        }
        return content.toString();
    }
}
