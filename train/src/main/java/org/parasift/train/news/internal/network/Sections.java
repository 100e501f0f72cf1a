package org.parasift.train.news.internal.network;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.Phrases;
import org.parasift.train.news.internal.examples.SyntheticParagraph;

/**
 * Lays a text out in sections, each with a heading, a date and a source. Sites append the next articles in this form, but a
 * live blog has it too, so the network gets both and must tell them apart by their content.
 */
final class Sections {
    private static final int MIN_SECTION = 3;

    private final SplittableRandom random;
    private final String time;
    private final String source;

    /** Selects the form of the header. */
    Sections(SplittableRandom random) {
        this.random = random;
        List<String> times = Phrases.list("page-times");
        this.time = times.get(random.nextInt(times.size()));
        this.source = List.of("agencies", "people", "outlets", "").get(random.nextInt(4));
    }

    /** Returns a story below its header, followed by other articles, each of which starts with its headline. */
    List<SyntheticParagraph> appended(List<SyntheticParagraph> story, List<List<SyntheticParagraph>> articles) {
        List<SyntheticParagraph> lines = new ArrayList<>(story);
        lines.addAll(random.nextInt(Math.min(3, story.size())), header());
        for (List<SyntheticParagraph> article : articles) {
            int standfirst = Math.min(article.size(), 1 + random.nextInt(2));
            lines.addAll(article.subList(0, standfirst));
            lines.addAll(header());
            lines.addAll(article.subList(standfirst, article.size()));
        }
        return lines;
    }

    /** Returns a story with a header above every few paragraphs, and above their sub-heading or below it. */
    List<SyntheticParagraph> liveBlog(List<SyntheticParagraph> story) {
        List<SyntheticParagraph> lines = new ArrayList<>(story);
        int offset = random.nextInt(2);
        int last = story.size();
        for (int at = story.size() - MIN_SECTION; at >= 0; at--) {
            boolean isHeading =
                    !story.get(at).text().endsWith(".") && story.get(at).text().length() < 100;
            if (last - at >= MIN_SECTION && (isHeading || random.nextInt(6) == 0)) {
                lines.addAll(at + (isHeading ? offset : 0), header());
                last = at;
            }
        }
        return lines;
    }

    private List<SyntheticParagraph> header() {
        SyntheticParagraph date = SyntheticParagraph.spam(Phrases.fill(time, random), Kinds.FURNITURE);
        return source.isEmpty()
                ? List.of(date)
                : List.of(date, SyntheticParagraph.spam(Phrases.draw(source, random), Kinds.BYLINE));
    }
}
