package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

class ConsumerTest {
    @Test
    void coreIsAnOrdinaryJar() {
        assertFalse(Article.class.getModule().isNamed());
    }

    @Test
    void aModelIsWrittenAndRead() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ModelFile.write(ParagraphClassifier.builtIn().model().anySubject(), file);
        Model model = ModelFile.read(new ByteArrayInputStream(file.toByteArray()));
        assertEquals(
                "spam",
                ParagraphClassifier.of(model)
                        .classifyText("Sign up for our newsletter")
                        .label());
    }

    @Test
    void theBuiltInModelNeedsNoTraining() {
        ParagraphClassifier classifier = ParagraphClassifier.builtIn();
        Article article = ParagraphSplitter.split(
                "example",
                "Ministers agree on border talks\n\nThe foreign ministers of both countries said on Monday that talks about"
                        + " the border would begin next week.\n\nDiplomats expect the talks to last until spring, a"
                        + " spokesman for one of the ministers said.\n\nSign up for our newsletter\n");
        List<Decision> decisions =
                classifier.classify(article).stream().map(Verdict::decision).toList();
        assertEquals(List.of(Decision.KEEP, Decision.KEEP), decisions.subList(1, 3));
        assertEquals(Decision.DROP, decisions.get(3));
    }

    @Test
    void theLibraryAnswers() {
        assertEquals(List.of("Second", "line"), Consumer.words("Title\n\nSecond line.\n", 1));
    }
}
