package org.parasift.train.internal.finetune;

import java.util.List;
import org.parasift.io.internal.stream.Resources;

/** Paragraphs of model-written spam, which keep a fit from forgetting common spam of which the user has no examples. */
final class SpamAnchors {
    /** Advertisements, prompts and soft news in English. */
    static final List<String> SAMPLE =
            Resources.text(SpamAnchors.class, "spam-sample.txt").lines().toList();

    private SpamAnchors() {}
}
