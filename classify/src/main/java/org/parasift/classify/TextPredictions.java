package org.parasift.classify;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** The text model's predictions for an article, computed on demand in the calling thread's {@link Session}. */
record TextPredictions(Pipeline pipeline, ThreadLocal<Session> sessions, ArticleSettings settings, Article article)
        implements Predictions {
    /** Returns the predictions for another article with the same settings. */
    TextPredictions of(Article other) {
        return new TextPredictions(pipeline, sessions, settings, other);
    }

    /** Returns this thread's session with the article open. */
    Session session() {
        return sessions.get().resume(article, settings);
    }

    @Override
    public Verdict verdict(Paragraph paragraph) {
        return session().decide(paragraph.index(), Double.NaN).toVerdict(paragraph);
    }

    @Override
    public Explanation explanation(Paragraph paragraph) {
        Verdict verdict = verdict(paragraph);
        return session().explain(verdict);
    }

    @Override
    public String removalReason(Verdict verdict) {
        Explanation why = explanation(verdict.paragraph());
        if (verdict.basis() == Basis.LANGUAGE_NEUTRAL) {
            return RemovalReasons.ofBlock(why.reasons());
        }
        return pipeline.filtersTopic() && why.output() == ScoredParagraph.TOPIC
                ? RemovalReasons.OFF_TOPIC
                : RemovalReasons.of(why, pipeline.policy.dropLabel());
    }

    @Override
    public Optional<Topic> topic() {
        return session().topic();
    }

    @Override
    public List<Reason> topicWords() {
        return session().topicWords();
    }
}
