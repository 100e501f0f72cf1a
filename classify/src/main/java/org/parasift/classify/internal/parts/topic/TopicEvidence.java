package org.parasift.classify.internal.parts.topic;

/**
 * What a {@link TopicCorrection} knows about an article.
 *
 * @param logit the log-odds of the topic after all revisions, without the correction
 * @param terms the words of the story. The title is left out, so that an article is recognized with and without it.
 */
public record TopicEvidence(double logit, TopicTerms terms) {
    public TopicEvidence {
        if (!Double.isFinite(logit)) {
            throw new IllegalArgumentException("topic log-odds " + logit + " (expected a finite number)");
        }
    }
}
