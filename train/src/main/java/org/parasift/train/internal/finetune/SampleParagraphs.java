package org.parasift.train.internal.finetune;

import java.util.List;
import org.parasift.io.internal.stream.Resources;

/** Model-written paragraphs, which hold in place what the user has no examples of. */
final class SampleParagraphs {
    /** News, mostly in English, which stands for the stories that the user has not labelled. */
    static final List<String> STORY = read("story-sample.txt");

    /** Advertisements, prompts and soft news in English. They are the anchors that keep a fit from forgetting common spam. */
    static final List<String> SPAM = read("spam-sample.txt");

    private SampleParagraphs() {}

    private static List<String> read(String name) {
        return Resources.text(SampleParagraphs.class, name).lines().toList();
    }
}
