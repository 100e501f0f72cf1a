package org.parasift.builder.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.model.NewsParts;

class StagePartsTest {
    @Test
    void thePartsOfTheBuiltInModelAreRestored() throws IOException {
        NewsParts parts = NewsModel.of(ParagraphClassifier.builtIn().model()).parts();
        StageParts read =
                StageCodecs.PARTS.decode(StageCodecs.PARTS.encode(new StageParts(parts, Map.of("seed", "1"))));
        assertThat(read.manifest()).isEqualTo(Map.of("seed", "1"));
        assertThat(read.parts().topicModel()).isPresent();
        assertThat(read.parts().languageIdModel()).isPresent();
        assertThat(read.parts().segmenter()).isPresent();
        assertThat(StageCodecs.hash(read.parts()))
                .isEqualTo(StageCodecs.hash(parts))
                .isNotEqualTo(StageCodecs.hash(NewsParts.NONE));
    }
}
