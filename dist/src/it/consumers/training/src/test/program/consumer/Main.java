package consumer;

import java.io.IOException;
import java.nio.file.Path;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.ArticleIO;
import org.parasift.token.Tokenizer;
import org.parasift.train.Training;
import org.parasift.train.TrainingResult;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.eval.Evaluation;

/** Tokenizes, cleans and trains. The argument is Parasift's project folder, and models go to the working directory. */
public final class Main {
    public static void main(String[] args) throws IOException {
        Path seeds = Path.of(args[0], "seeds");
        Path examples = Path.of(args[0], "docs", "examples");
        System.out.println("modules " + Main.class.getModule().getName() + " "
                + Training.class.getModule().getName());

        System.out.println(
                "tokens " + Tokenizer.standard().tokenize("Talks resume").size());

        String story = "Negotiators met in Geneva to discuss a ceasefire.";
        String text = ArticleIO.fromHtml("<p>" + story + "</p><p>Share this article</p>")
                .article()
                .text();
        System.out.println("cleaned "
                + ArticleCleaner.builtIn().anyTopic().clean(text).text().strip());

        Training.of(seeds).fromScratch().run().save(Path.of("seeds.psm"));
        System.out.println("trained "
                + ParagraphClassifier.load(Path.of("seeds.psm")).model().labels());

        TrainingResult sections = Training.of(examples.resolve("sections.csv")).run();
        System.out.println("single-label " + sections.model().labels().contains("sport"));

        TrainingResult tags =
                Training.ofMultiLabel(examples.resolve("tags.csv")).run();
        System.out.println("multi-label " + tags.multiLabelClassifier().labels().contains("economy"));

        Corpus corpus = CorpusReader.readSeeds(seeds);
        double accuracy =
                Evaluation.of(ParagraphClassifier.builtIn(), corpus).scores().accuracy();
        System.out.println("evaluated " + (accuracy > 0.9));
    }
}
