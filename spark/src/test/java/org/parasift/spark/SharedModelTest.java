package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.apache.commons.lang3.SerializationUtils;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

class SharedModelTest {
    /** On this machine a model need not travel, so no other test reads it from its bytes. */
    @Test
    void aModelThatHasTravelledGivesTheSameVerdicts() throws Exception {
        ParagraphClassifier own = ParagraphClassifier.builtIn();
        SharedModel sent =
                SharedModel.of(own.model(), MarkupChoice.TEXT_ONLY, Local.SPARK).value();
        SharedModel read = SerializationUtils.roundtrip(sent);
        Article article =
                ParagraphSplitter.split("a", Files.readString(Local.PROJECT.resolve("seeds/001_2224c2a5299d7cdb.txt")));
        assertThat(read.classifier()).isNotSameAs(sent.classifier()).isSameAs(read.classifier());
        assertThat(read.classifier().classify(article)).isEqualTo(own.classify(article));
    }
}
