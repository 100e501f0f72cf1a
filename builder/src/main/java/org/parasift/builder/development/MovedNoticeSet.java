package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.measures.SplicedArticle;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.wording.ReadLog;

/**
 * The story lines of labelled articles, with one of their own prompts, bylines or furniture lines in the middle. Each
 * notice gets its own copy of the story, so that neither its position nor nearby boilerplate gives it away.
 */
record MovedNoticeSet(ParagraphSet source) implements DevelopmentSet {
    private static final List<String> KINDS = List.of("promo", "byline", "furniture");
    private static final int MIN_STORY_LINES = 4;

    @Override
    public List<String> files() {
        return source.files();
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        String title = source.title() + ", notices";
        return source.unseen(folder, models).flatMap(MovedNoticeSet::move).stream()
                .map(rows -> LineMetrics.scoreNotices(title, source.file(), rows, KINDS, models, seed))
                .toList();
    }

    private static Optional<UnseenRows> move(UnseenRows source) {
        List<Example> rows = new ArrayList<>();
        Map<String, Integer> siteOf = new HashMap<>();
        for (List<Example> article : source.articles()) {
            for (List<Example> copy : copies(article)) {
                rows.addAll(copy);
                siteOf.put(copy.getFirst().article().id(), source.sites().of(article.getFirst()));
            }
        }
        return source.derive(rows, siteOf);
    }

    /** Returns the rows of one copy for each distinct notice, or no copies if the story is too short to have a middle. */
    static List<List<Example>> copies(List<Example> article) {
        List<String> story = UnseenRows.storyLines(article);
        if (story.size() < MIN_STORY_LINES) {
            return List.of();
        }
        List<List<Example>> copies = new ArrayList<>();
        Set<String> seen = new HashSet<>(story);
        for (Example row : article) {
            if (isNotice(row) && seen.add(row.text())) {
                SplicedArticle copy = new SplicedArticle(List.of());
                copy.insertStory(0, "", story);
                copy.insert(story.size() / 2, row.kind(), List.of(row.text()));
                copies.add(copy.rows(row.article().id() + " " + row.paragraph(), ""));
            }
        }
        return List.copyOf(copies);
    }

    private static boolean isNotice(Example row) {
        return row.sure() == Sure.YES && NewsData.isSpam(row) && KINDS.contains(row.kind());
    }
}
