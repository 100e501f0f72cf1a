package org.parasift.builder.synthetic;

import static org.parasift.builder.examples.SyntheticParagraph.own;
import static org.parasift.builder.examples.SyntheticParagraph.spam;
import static org.parasift.builder.synthetic.DraftArticle.ADDED;
import static org.parasift.builder.synthetic.DraftArticle.FOCUS;
import static org.parasift.builder.synthetic.DraftArticle.NOTICE;
import static org.parasift.builder.synthetic.DraftArticle.added;
import static org.parasift.builder.synthetic.DraftArticle.focus;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SourceTexts;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.examples.WrittenTexts;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.settings.Settings;

/**
 * Generates training articles by applying one of {@link StoryDefects} or {@link AddedBoilerplate} to a labelled article. It also
 * generates news briefs. The same data and seed give the same rows.
 */
public final class SyntheticDamage extends DraftEditor {
    private static final String DAMAGED = "damaged-";

    /** The articles' own headlines, by ID. */
    private final Map<String, String> headlines;

    private final StoryDefects story;
    private final AddedBoilerplate boilerplate;

    private SyntheticDamage(SourceTexts data, long seed) {
        super(new DraftArticle(data, seed));
        headlines = data.titles();
        story = new StoryDefects(draft);
        boilerplate = new AddedBoilerplate(draft);
    }

    /** Generates at least {@code count} articles, or none if the data has no usable article, headline or boilerplate. */
    public static List<Example> make(SourceTexts data, int count, Settings settings, long seed) {
        int briefInterval = settings.integer("second-stage.damage.brief-interval");
        int passageInterval = settings.integer("second-stage.damage.passage-interval");
        int lineInterval = settings.integer("second-stage.damage.single-line-interval");
        List<String> foreignTitles = WrittenTexts.in(data.pages(), WrittenTexts.HEADLINES);
        SyntheticDamage maker = new SyntheticDamage(data, seed);
        List<Example> rows = new ArrayList<>();
        for (int i = 0; i < count && maker.canGenerate(); i++) {
            rows.addAll(maker.article(DAMAGED + i));
            if (i % briefInterval == 0) {
                rows.addAll(maker.brief("brief-" + i));
            }
            if (i % passageInterval == 0) {
                rows.addAll(maker.withPassage("passage-" + i));
            }
            if (i % lineInterval == 0) {
                rows.addAll(maker.singleLine("line-" + i, foreignTitles));
            }
        }
        return rows;
    }

    /** Returns whether the rows of a generated article are an error page. */
    public static boolean isErrorPage(List<Example> article) {
        return article.getFirst().article().id().startsWith(DAMAGED)
                && article.stream().allMatch(NewsExamples::isSpam);
    }

    private boolean canGenerate() {
        return !draft.articles.isEmpty() && !draft.pool.isEmpty() && !draft.titles.isEmpty();
    }

    /** Returns a row's training weight. Added blocks count less, because some of their lines are ambiguous. */
    public static double weight(Example row, Settings settings) {
        return switch (row.kind()) {
            case FOCUS -> settings.number("second-stage.damage.defect-weight");
            case NOTICE -> settings.number("second-stage.damage.notice-weight");
            case ADDED -> settings.number("second-stage.damage.added-weight");
            default -> settings.number("second-stage.damage.copied-weight");
        };
    }

    private List<Example> article(String id) {
        List<Example> source = draft.pick(draft.articles);
        draft.begin(source);
        // The end of the story must weigh as much as the boilerplate that follows it.
        for (int p = parts.size() - 2; p < parts.size(); p++) {
            parts.set(p, draft.isOwnProse(p) || p + 1 == parts.size() ? focus(parts.get(p)) : parts.get(p));
        }
        if (random.nextInt(16) == 0) {
            story.insertSubHeadings();
        }
        switch (random.nextInt(37)) {
            case 0, 1, 2, 3 -> story.attachBoilerplate();
            case 4, 15, 16, 33 -> story.insertTable();
            case 5 -> story.wrap();
            case 6, 7, 22, 29 -> story.endShortly();
            case 8, 20 -> story.addTimestamps();
            case 9 -> story.breakAtLinks();
            case 10, 11, 23 -> boilerplate.addComments();
            case 12, 13, 19, 24, 25 -> boilerplate.addNotices();
            case 26, 27, 28 -> story.insertLookalike();
            case 32 -> boilerplate.addDatabaseFields(headline(source));
            case 14 -> boilerplate.repeatBlock();
            case 34, 35 -> story.addBylines();
            case 36 -> story.addCommentButton();
            case 17, 18, 30, 31 -> parts.add(2 + random.nextInt(parts.size() - 2), added(boilerplate.headline()));
            default -> boilerplate.errorPage();
        }
        return withFooter(id, source);
    }

    private List<Example> withPassage(String id) {
        List<Example> source = draft.pick(draft.articles);
        draft.begin(source);
        String headline = headline(source);
        if (!headline.isEmpty() && !headline.equals(parts.getFirst().text()) && random.nextBoolean()) {
            parts.add(0, own(headline));
        }
        new StoryPassages(draft).add();
        return withFooter(id, source);
    }

    /** Makes a record of one line. A headline or post is its own story there, but a prompt is still boilerplate. */
    private List<Example> singleLine(String id, List<String> foreignTitles) {
        String title = boilerplate.headline();
        SyntheticParagraph line = switch (random.nextInt(10)) {
            case 0, 1, 2 -> spam(draft.pool.siteLine());
            case 3 -> own(draft.draw("post-prefixes") + " " + title);
            case 4 -> own(draft.otherSentence(14).replaceAll("\\.$", ""));
            case 5, 6 -> own(foreignTitles.isEmpty() ? title : draft.pick(foreignTitles));
            default -> own(title);
        };
        return SyntheticParagraph.rows(id, List.of(line.spam() ? added(line.text()) : focus(line)), "");
    }

    private String headline(List<Example> source) {
        return headlines.getOrDefault(source.getFirst().article().id(), "");
    }

    private List<Example> withFooter(String id, List<Example> source) {
        for (int left = random.nextBoolean() ? 0 : random.nextInt(4); left > 0; left--) {
            parts.add(spam(random.nextInt(3) == 0 ? draft.pick(draft.titles) : draft.pool.siteLine()));
        }
        return SyntheticParagraph.rows(id, parts, source.getFirst().site());
    }

    /** Makes a news brief of up to three sentences, so that shortness is not mistaken for a sign of an error page. */
    private List<Example> brief(String id) {
        List<Example> source = draft.pick(draft.articles);
        parts.clear();
        draft.unused.clear();
        source.stream()
                .filter(DraftArticle::isProse)
                .flatMap(row -> Prose.sentences(row.text()).stream())
                .filter(sentence -> Prose.isProse(sentence, 4))
                .forEach(draft.unused::add);
        List<String> title = List.of(headline(source).split("\\h+", -1));
        if (title.size() >= 3 && random.nextInt(5) > 0) {
            int words = random.nextBoolean() ? title.size() : Math.min(title.size(), 3 + random.nextInt(4));
            parts.add(focus(own(String.join(" ", title.subList(0, words)))));
        }
        for (int left = random.nextBoolean() ? 1 : 2 + random.nextInt(2); left > 0 && !draft.unused.isEmpty(); left--) {
            parts.add(focus(own(draft.shortSentence(random.nextBoolean() ? 18 : 99, draft.unused.getFirst()))));
        }
        if (parts.isEmpty() || random.nextInt(4) == 0) {
            parts.add(focus(spam(draft.pool.siteLine())));
        }
        return SyntheticParagraph.rows(id, parts, source.getFirst().site());
    }
}
