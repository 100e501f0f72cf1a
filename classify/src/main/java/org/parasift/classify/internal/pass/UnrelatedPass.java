package org.parasift.classify.internal.pass;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.layout.SourceRange;
import org.parasift.classify.internal.layout.UnitLayout;
import org.parasift.classify.internal.markup.PageTree;
import org.parasift.classify.internal.score.MarkupScorer;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnrelatedScorer;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.classify.internal.unrelated.Content;
import org.parasift.classify.internal.unrelated.ParagraphWords;
import org.parasift.classify.internal.unrelated.Regression;
import org.parasift.classify.internal.unrelated.StoryInputs;
import org.parasift.classify.internal.unrelated.UnrelatedModel;
import org.parasift.classify.internal.weights.Logistic;
import org.parasift.features.Page;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokenizer;

/** Raises the spam probability of advertisements, and of paragraphs on another topic than their article. Owned by one thread. */
public final class UnrelatedPass implements Pass {

    /** A shorter paragraph often shares no word with its story. */
    private static final int SHORT = 70;

    /** The elements whose text the author has set apart from the running text. */
    private static final Set<String> SET_APART = Set.of(
            "h1", "h2", "h3", "h4", "h5", "h6", "blockquote", "figure", "li", "dd", "pre", "td", "th", "caption");

    /** How many elements around a block can set it apart. More distant ones are the layout of the page. */
    private static final int NEAREST_ELEMENTS = 3;

    private static final Pattern BLOCK_MARKER = Pattern.compile("\\s*+(?:```|~~~|>|[*+-] |\\d+[.)] )");

    private final TextModelScorer scorer;
    private final DecisionPolicy policy;
    private final UnrelatedScorer.Reader text;
    private final UnrelatedScorer.Reader blocks;
    private final StoryInputs inputs;
    private final SingleParagraph single;

    /** Creates the pass. An article's story is the units that {@code policy} does not drop. */
    public UnrelatedPass(TextModelScorer scorer, UnrelatedModel model, SubwordVectors vectors, DecisionPolicy policy) {
        ParagraphWords words = new ParagraphWords(vectors);
        OutputLayer layer = OutputLayer.logistic(scorer.outputLayer().labels());
        this.scorer = scorer;
        this.policy = policy;
        this.text = new UnrelatedScorer.Reader(model, scorer.text().page(), words, layer);
        this.blocks = new UnrelatedScorer.Reader(model, new Page(), words, OutputLayer.logistic(MarkupScorer.LABELS));
        this.inputs = new StoryInputs(model.content(), vectors, words);
        this.single = new SingleParagraph(scorer, text, policy);
    }

    @Override
    public void run(UnitTable table) {
        Article source = table.source();
        UnitLayout layout = table.layout();
        if (source == null && layout != null) {
            return; // the story of a web page, whose blocks are rescored afterwards
        }
        if (single.matches(table)) {
            single.rescore(table);
        }
        if (source != null && appliesTo(table)) {
            if (layout != null) {
                rescore(table, story(table), 0, text, () -> setApart(layout, source)::get);
            } else {
                rescoreBlocks(table, source);
            }
        }
    }

    private static boolean appliesTo(UnitTable table) {
        return table.size() > 1 && table.filteredTopic().status() != Topic.Status.OFF_TOPIC;
    }

    private int[] story(UnitTable table) {
        int[] story = new int[table.size()];
        int size = 0;
        for (int i = 0; i < story.length; i++) {
            if (policy.decide(table.get(i).prediction.ownSpamProbability()) != Decision.DROP) {
                story[size++] = i;
            }
        }
        return Arrays.copyOf(story, size);
    }

    /** Tokenizes only the blocks from the start of the story to its end. */
    private void rescoreBlocks(UnitTable table, Article page) {
        int[] story = story(table);
        if (story.length > 1 && table.get(0).scores.scorer() instanceof MarkupScorer markup) {
            int first = story[0];
            List<String> texts = IntStream.rangeClosed(first, story[story.length - 1])
                    .mapToObj(page::text)
                    .toList();
            blocks.page().open(Article.of(page.id(), texts), Tokenizer.standard());
            Arrays.setAll(story, i -> story[i] - first);
            rescore(
                    table,
                    story,
                    first,
                    blocks,
                    () -> block -> isSetApart(markup.blocks().tree(), block));
        }
    }

    /**
     * Rescores the suspects of a story.
     *
     * @param story the kept paragraphs of the reader's page
     * @param firstUnit the unit of that page's first paragraph
     * @param markup finds the units that are not running text; few articles need it
     */
    private void rescore(
            UnitTable table, int[] story, int firstUnit, UnrelatedScorer.Reader reader, Supplier<IntPredicate> markup) {
        UnrelatedModel model = reader.model();
        List<StoryInputs.Suspect> suspects = inputs.suspects(reader.page(), story);
        boolean opensSoftly = !suspects.isEmpty()
                && suspects.get(0).position() == 0
                && !suspects.get(0).inputs().isAdvertisement();
        suspects.removeIf(suspect -> Logistic.of(model.inArticle().score(suspect.inputs())) < UnrelatedScorer.NOTABLE);
        if (suspects.isEmpty() || (table.isOtherLanguage() && !model.languages().contains(table.language()))) {
            return;
        }
        StoryForm form = new StoryForm(reader.page(), story, table.settings().title(), opensSoftly);
        IntPredicate isSetApart = markup.get();
        for (StoryInputs.Suspect suspect : suspects) {
            int position = suspect.position();
            Unit unit = table.get(firstUnit + story[position]);
            Regression regression = hasWeakEvidence(unit, table) ? model.cautious() : model.inArticle();
            UnrelatedScorer own = new UnrelatedScorer(reader, regression, suspect.inputs());
            own.select(story[position], story[position]);
            if (!suspect.hasClearContent()
                    || !suspect.standsOut()
                    || isSetApart.test(unit.index)
                    || isProtected(own.content(), form, position)) {
                own.protect();
            }
            UnitScores scores = new UnitScores(scorer);
            scores.compute(own, unit.index);
            if (!unit.basis.isUnreadable() && scores.probability() > unit.prediction.ownSpamProbability()) {
                unit.prediction.set(scores, table.filteredTopic());
                unit.markupStoryProbability = 0; // unrelated paragraphs have the markup of the story
            }
        }
    }

    /** A segment has little text, and joined lines may include one of the story. */
    private static boolean hasWeakEvidence(Unit unit, UnitTable table) {
        return table.isOtherLanguage() || unit.basis != Basis.PARAGRAPH || unit.length() < SHORT;
    }

    /** Notices are left to the network and the markup model, which know them from an author's own appeals. */
    private static boolean isProtected(Content content, StoryForm form, int position) {
        return content == Content.NOTICE
                || form.isHeading(position)
                || form.isQuotation(position)
                || (content != Content.ADVERTISEMENT && form.allowsSoftNews(position));
    }

    /** Finds the headings, tables, list items, quotations and captions of Markdown. */
    private static BitSet setApart(UnitLayout units, Article source) {
        BitSet found = new BitSet();
        Layout layout = units.layout();
        // A spam comment that starts in lower case may have been joined to the headline.
        found.set(0, layout.linesIn(0) > 1);
        for (SourceRange range : units.ranges()) {
            int unit = range.unit();
            Paragraph line = source.paragraphs().get(range.line());
            if (range.role() == SourceRange.Role.CONTENT
                    && (layout.isTable(unit)
                            || layout.isSubheading(unit)
                            || layout.markdownForm(unit) == LineForm.HEADLINE
                            || BLOCK_MARKER
                                    .matcher(source.text())
                                    .region(line.start(), line.end())
                                    .lookingAt())) {
                found.set(unit);
            }
        }
        Caption.findAll(units, source.text()).forEach(caption -> found.set(caption.first(), caption.end()));
        return found;
    }

    private static boolean isSetApart(PageTree page, int block) {
        PageTree.Element element = page.elements().get(page.blocks().get(block).element());
        boolean isFound = false;
        for (int i = 0; i < NEAREST_ELEMENTS; i++) {
            isFound |= SET_APART.contains(element.tag()) || element.names().contains("caption");
            element = page.elements().get(element.parent());
        }
        return isFound;
    }
}
