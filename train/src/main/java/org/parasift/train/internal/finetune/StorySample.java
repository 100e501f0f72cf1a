package org.parasift.train.internal.finetune;

import java.util.List;
import org.parasift.io.internal.stream.Resources;

/** Paragraphs of model-written news, mostly in English, which stand for the stories that the user has not labelled. */
final class StorySample {
    static final List<String> PARAGRAPHS =
            Resources.text(StorySample.class, "story-sample.txt").lines().toList();

    private StorySample() {}
}
