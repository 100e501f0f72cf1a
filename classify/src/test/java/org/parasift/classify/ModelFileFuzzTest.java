package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.text.Article;

/** A model file with a valid checksum is either rejected or usable. */
class ModelFileFuzzTest {
    private static final Article ARTICLE = Article.of(
            "x", List.of("Troops leave Iraq", "Read more", "The talks went on in Geneva on Tuesday, officials said."));

    @FuzzTest
    void load(byte[] input) throws IOException {
        byte[] bytes = input.clone();
        if (bytes.length >= 4) {
            CRC32C sum = new CRC32C();
            sum.update(bytes, 0, bytes.length - 4);
            ByteBuffer.wrap(bytes).putInt(bytes.length - 4, (int) sum.getValue());
        }
        Model model;
        try {
            model = ModelFile.read(new ByteArrayInputStream(bytes));
        } catch (ModelFormatException refused) {
            return;
        }
        if (ModelImpl.of(model).engine().recipe().encoder().isPresent()) {
            return; // it cannot run in this module
        }
        assertThat(ParagraphClassifier.of(model).classify(ARTICLE)).hasSameSizeAs(ARTICLE.paragraphs());
    }
}
