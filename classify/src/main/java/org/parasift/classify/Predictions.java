package org.parasift.classify;

import java.util.List;
import java.util.Optional;
import org.parasift.text.Paragraph;

interface Predictions {
    Verdict verdict(Paragraph paragraph);

    Explanation explanation(Paragraph paragraph);

    /** Describes why the paragraph's own score drops it. */
    String removalReason(Verdict verdict);

    /** Returns the article's topic; empty without a topic model. */
    Optional<Topic> topic();

    /** Returns the words behind the topic; empty if it is not checked. */
    List<Reason> topicWords();
}
