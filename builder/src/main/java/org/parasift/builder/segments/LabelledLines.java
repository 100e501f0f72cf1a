package org.parasift.builder.segments;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/**
 * An article with its true paragraphs.
 *
 * @param site the site, or an empty string
 * @param texts the paragraphs; one with line feeds is already broken
 * @param labels one label per paragraph
 */
public record LabelledLines(String id, String site, List<String> texts, List<Label> labels) {
    /** The label of a paragraph and of each of its characters. */
    public enum Label {
        /** Unlabelled, disputed, or a mixture of story and boilerplate. */
        UNKNOWN,
        STORY,
        SPAM
    }

    public LabelledLines {
        texts = List.copyOf(texts);
        labels = List.copyOf(labels);
    }

    /** Converts the rows of one article. */
    public static LabelledLines of(List<Example> rows) {
        LabelledLines lines =
                unlabelled(rows.getFirst().article(), rows.getFirst().site());
        List<Label> labels = new ArrayList<>(lines.labels);
        for (Example row : rows) {
            if (row.sure() == Sure.YES) {
                labels.set(row.paragraph(), row.label().equals("spam") ? Label.SPAM : Label.STORY);
            }
        }
        return lines.with(labels);
    }

    /** Converts an article without labels. */
    public static LabelledLines unlabelled(Article article, String site) {
        return unlabelled(
                article.id(),
                site,
                article.paragraphs().stream().map(article::text).toList());
    }

    static LabelledLines unlabelled(String id, String site, List<String> texts) {
        return new LabelledLines(id, site, texts, Collections.nCopies(texts.size(), Label.UNKNOWN));
    }

    LabelledLines with(List<Label> otherLabels) {
        return new LabelledLines(id, site, texts, otherLabels);
    }

    /** Returns a range of the paragraphs. */
    LabelledLines excerpt(int from, int to) {
        return new LabelledLines(id, site, texts.subList(from, to), labels.subList(from, to));
    }

    int size() {
        return texts.size();
    }
}
