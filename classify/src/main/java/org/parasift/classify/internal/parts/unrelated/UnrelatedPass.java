package org.parasift.classify.internal.parts.unrelated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.parts.safeguard.Guarded;
import org.parasift.classify.internal.parts.safeguard.Protection;
import org.parasift.classify.internal.parts.safeguard.Safeguards;
import org.parasift.classify.internal.parts.safeguard.SetApart;
import org.parasift.classify.internal.parts.safeguard.StoryForm;
import org.parasift.classify.internal.parts.safeguard.Suspect;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.unrelated.UnrelatedScorer.Target;
import org.parasift.classify.internal.score.Output;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.StyledLetters;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/** Raises the spam probability of pitches, and of paragraphs on another topic than their article. Owned by one thread. */
public final class UnrelatedPass implements Pass {

    /** A shorter paragraph often shares no word with its story. */
    private static final int SHORT = 70;

    private final TextModelScorer scorer;
    private final DecisionPolicy policy;
    private final UnrelatedScorer.Reader text;
    private final UnrelatedScorer.Reader blocks;
    private final StoryInputs inputs;
    private final Optional<StoryPitches> pitches;
    private final PassSettings settings;

    /**
     * The kept paragraphs of a reader's page.
     *
     * @param firstUnit the unit of that page's first paragraph
     * @param markup finds the units that are not running text; few articles need it
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Story(
            UnrelatedScorer.Reader reader, int[] paragraphs, int firstUnit, Supplier<IntPredicate> markup) {}

    /** Creates the pass. An article's story is the units that {@code policy} does not drop. */
    public UnrelatedPass(
            TextModelScorer scorer,
            UnrelatedModel model,
            SubwordVectors vectors,
            DecisionPolicy policy,
            PassSettings settings) {
        ParagraphWords words = new ParagraphWords(vectors);
        WordPairs pairs = new WordPairs();
        OutputLayer layer = OutputLayer.logistic(scorer.outputLayer().labels());
        this.scorer = scorer;
        this.policy = policy;
        this.text = new UnrelatedScorer.Reader(model, scorer.text().page(), words, pairs, layer);
        this.blocks = new UnrelatedScorer.Reader(
                model, new AnalyzedPage(), words, pairs, OutputLayer.logistic(MarkupScorer.LABELS));
        this.inputs = new StoryInputs(model.content(), vectors, words);
        this.pitches = model.wording().map(own -> new StoryPitches(model.content(), own.weights(), words, pairs));
        this.settings = settings;
    }

    @Override
    public void run(UnitTable table) {
        Article source = table.source();
        UnitLayout layout = table.layout();
        // The story of a web page has no source. Its blocks are rescored afterwards.
        if (source != null && appliesTo(table)) {
            if (layout != null) {
                rescore(table, storyOfText(units(table, this::isKept), layout, source));
            } else {
                rescoreBlocks(table, source);
            }
        }
    }

    private static boolean appliesTo(UnitTable table) {
        return table.size() > 1 && table.filteredTopic().status() != Topic.Status.OFF_TOPIC;
    }

    private Story storyOfText(int[] units, UnitLayout layout, Article source) {
        return new Story(text, units, 0, () -> SetApart.inText(layout, source)::get);
    }

    private static int[] units(UnitTable table, Predicate<Unit> selected) {
        int[] story = new int[table.size()];
        int size = 0;
        for (int i = 0; i < story.length; i++) {
            if (selected.test(table.get(i))) {
                story[size++] = i;
            }
        }
        return Arrays.copyOf(story, size);
    }

    private boolean isKept(Unit unit) {
        return policy.decide(unit.prediction.ownSpamProbability()) != Decision.DROP;
    }

    /** Tokenizes only the blocks from the start of the story to its end. */
    private void rescoreBlocks(UnitTable table, Article page) {
        int[] story = units(table, this::isKept);
        if (story.length > 1 && table.get(0).scores.scorer() instanceof MarkupScorer markup) {
            int first = story[0];
            List<String> texts = IntStream.rangeClosed(first, story[story.length - 1])
                    .mapToObj(block -> StyledLetters.plain(page.text(block)))
                    .toList();
            blocks.page().open(Article.of(page.id(), texts), Tokenizer.standard());
            Arrays.setAll(story, i -> story[i] - first);
            rescore(
                    table,
                    new Story(
                            blocks,
                            story,
                            first,
                            () -> block -> SetApart.inPage(markup.blocks().tree(), block)));
        }
    }

    private void rescore(UnitTable table, Story story) {
        for (UnrelatedScorer own : scorers(table, story, false)) {
            Unit unit = table.get(story.firstUnit + own.paragraph());
            UnitScores scores = new UnitScores(scorer);
            scores.compute(own, unit.index);
            if (!unit.basis.isUnreadable() && scores.probability() > unit.prediction.ownSpamProbability()) {
                unit.prediction.set(scores, table.filteredTopic());
                unit.markupStoryProbability = 0; // unrelated paragraphs have the markup of the story
            }
        }
    }

    /**
     * Scores all paragraphs of a story, or only those that may get a notable probability. A paragraph may get three scores:
     * as unrelated, as a pitch, and as the body of an inserted story.
     */
    private List<UnrelatedScorer> scorers(UnitTable table, Story story, boolean scoresAll) {
        UnrelatedScorer.Reader reader = story.reader;
        UnrelatedModel model = reader.model();
        double[] changes = model.changes(reader.page(), story.paragraphs, reader.words(), reader.pairs());
        IntPredicate isTaught = position -> scoresAll || changes[position] > Protection.MARGIN;
        List<StoryInputs.Suspect> suspects = inputs.suspects(reader.page(), story.paragraphs, isTaught);
        boolean opensSoftly = !suspects.isEmpty() && suspects.getFirst().isSoftOpening();
        List<StoryPitches.Suspect> likePitches = new ArrayList<>();
        if (pitches.isPresent() && !table.isOtherLanguage()) {
            likePitches.addAll(pitches.get().suspects(reader.page(), story.paragraphs, isTaught));
        }
        if (!scoresAll) {
            suspects.removeIf(suspect -> !isNotable(
                    model.highestScore(suspect.inputs(), table.isOtherLanguage()), changes[suspect.position()]));
            likePitches.removeIf(
                    suspect -> !isNotable(pitchRegression(model).score(suspect.inputs()), changes[suspect.position()]));
        }
        boolean knowsLanguage = suspects.isEmpty()
                || !table.isOtherLanguage()
                || model.languages().contains(table.language());
        suspects.removeIf(suspect -> !knowsLanguage && !isTaught.test(suspect.position()));
        List<StoryInputs.Suspect> belowTeasers = belowTeasers(table, story);
        if (suspects.isEmpty() && likePitches.isEmpty() && belowTeasers.isEmpty()) {
            return List.of();
        }

        StoryForm form = form(table, story, opensSoftly);
        List<UnrelatedScorer> scorers = new ArrayList<>();
        for (StoryInputs.Suspect found : suspects) {
            UnrelatedScorer own = asUnrelated(table, story, found);
            Suspect suspect =
                    new Suspect(form, found.position(), Readings.of(found, own.content(), knowsLanguage, settings));
            own.setTuning(changes[found.position()]);
            own.protect(Safeguards.protection(suspect, Readings.guarded(own.content()), settings));
            scorers.add(own);
        }
        for (StoryPitches.Suspect found : likePitches) {
            UnrelatedScorer own = asPitch(table, story, found);
            String paragraph = reader.page().paragraphText(own.paragraph());
            Suspect suspect = new Suspect(
                    form,
                    found.position(),
                    Readings.of(found, pitches.orElseThrow().isMixed(found, paragraph)));
            own.setTuning(changes[found.position()]);
            own.protect(Safeguards.protection(suspect, Guarded.PITCH, settings));
            scorers.add(own);
        }
        for (StoryInputs.Suspect found : belowTeasers) {
            UnrelatedScorer own = asInsertedStory(story, found);
            own.setTuning(changes[found.position()]);
            own.protect(Safeguards.protection(Suspect.at(form, found.position(), false), Guarded.INSERTED, settings));
            scorers.add(own);
        }
        return List.copyOf(scorers);
    }

    /** Finds the lines of English text that the network has scored, and that follow one of its teasers. */
    private List<StoryInputs.Suspect> belowTeasers(UnitTable table, Story story) {
        UnitLayout layout = table.layout();
        if (story.reader.model().insertedStory().isEmpty() || layout == null || table.isOtherLanguage()) {
            return List.of();
        }
        return inputs.belowTeasers(
                story.reader.page(),
                story.paragraphs,
                unit -> isScoredLine(table.get(unit)) ? table.get(unit).scores.probability() : 0,
                unit -> isTeaser(table.get(unit)) && !layout.layout().isSubheading(unit));
    }

    private static boolean isTeaser(Unit unit) {
        return isScoredLine(unit) && unit.scores.scorer().kind(unit.index).equals(Optional.of(Output.TEASER));
    }

    private static boolean isScoredLine(Unit unit) {
        return unit.basis == Basis.PARAGRAPH && !(unit.prediction.scores().scorer() instanceof RuleScorer);
    }

    private StoryForm form(UnitTable table, Story story, boolean opensSoftly) {
        IntPredicate isSetApart = story.markup.get();
        StoryForm.Outline outline = new StoryForm.Outline(
                table.settings().title(),
                isGeopolitics(table),
                opensSoftly,
                paragraph -> pitches.isPresent() && pitches.get().isPitch(paragraph));
        return new StoryForm(
                story.reader.page()::paragraphText,
                story.paragraphs,
                paragraph -> isSetApart.test(story.firstUnit + paragraph),
                outline);
    }

    private static UnrelatedScorer asUnrelated(UnitTable table, Story story, StoryInputs.Suspect suspect) {
        int paragraph = story.paragraphs[suspect.position()];
        int length = StoryInputs.length(story.reader.page(), paragraph);
        boolean isWeak = hasWeakEvidence(table, table.get(story.firstUnit + paragraph), length);
        Regression regression = story.reader.model().inArticle(table.isOtherLanguage(), isWeak);
        UnrelatedScorer scorer = new UnrelatedScorer(story.reader, Target.UNRELATED, regression, suspect.inputs());
        scorer.select(paragraph, paragraph);
        return scorer;
    }

    private UnrelatedScorer asPitch(UnitTable table, Story story, StoryPitches.Suspect suspect) {
        int paragraph = story.paragraphs[suspect.position()];
        boolean isWhole = table.get(story.firstUnit + paragraph).basis == Basis.PARAGRAPH;
        Regression regression =
                pitchRegression(story.reader.model()).plus(isWhole ? 0 : -settings.get(PassSetting.PITCH_PART));
        UnrelatedScorer scorer = new UnrelatedScorer(story.reader, Target.PITCH, regression, suspect.inputs());
        scorer.select(paragraph, paragraph);
        return scorer;
    }

    private static UnrelatedScorer asInsertedStory(Story story, StoryInputs.Suspect suspect) {
        int paragraph = story.paragraphs[suspect.position()];
        Regression regression = story.reader.model().insertedStory().orElseThrow();
        UnrelatedScorer scorer = new UnrelatedScorer(story.reader, Target.INSERTED_STORY, regression, suspect.inputs());
        scorer.select(paragraph, paragraph);
        return scorer;
    }

    private static Regression pitchRegression(UnrelatedModel model) {
        return model.wording().orElseThrow().inArticle();
    }

    private static boolean isNotable(double score, double change) {
        return Logistic.of(score + change) >= UnrelatedScorer.NOTABLE;
    }

    /** Reads the topic even if the filter is off. */
    private boolean isGeopolitics(UnitTable table) {
        return !settings.needsTopic() || table.topic().probability() > settings.get(PassSetting.SOFT_NEWS_TOPIC);
    }

    /** A segment has little text, and joined lines may include one of the story. */
    private static boolean hasWeakEvidence(UnitTable table, Unit unit, int length) {
        UnitLayout layout = table.layout();
        if (!table.isOtherLanguage()) {
            return unit.basis != Basis.PARAGRAPH || unit.length() < SHORT;
        }
        // In other languages, all units have the same basis.
        return length < SHORT
                || (layout != null
                        && (layout.kind(unit.index) != Segment.Kind.LINE
                                || layout.layout().linesIn(unit.index) > 1));
    }

    /** Returns whether the model's word pairs, if it has any, find an advertisement in a text. */
    public boolean isAdvertisement(String paragraph) {
        return pitches.isPresent() && pitches.get().isAdvertisement(paragraph);
    }

    /** Returns what fine-tuning can change in the text that was analyzed last. */
    public List<TunableParagraph> tunable(UnitTable table) {
        Article source = table.source();
        UnitLayout layout = table.layout();
        if (source == null || layout == null || !appliesTo(table)) {
            return List.of();
        }
        Map<Integer, List<Integer>> lines = layout.ranges().stream()
                .filter(range -> range.role() == SourceRange.Role.CONTENT)
                .collect(Collectors.groupingBy(
                        SourceRange::unit, Collectors.mapping(SourceRange::line, Collectors.toList())));
        // The pass has already run, so what it dropped belongs to the story that it saw.
        int[] story =
                units(table, unit -> isKept(unit) || unit.prediction.scores().scorer() instanceof UnrelatedScorer);
        SortedMap<Integer, TunableParagraph> byUnit = new TreeMap<>();
        for (UnrelatedScorer own : scorers(table, storyOfText(story, layout, source), true)) {
            int unit = own.paragraph();
            if (!table.get(unit).basis.isUnreadable()) {
                byUnit.merge(unit, own.tunable(lines.getOrDefault(unit, List.of())), TunableParagraph::or);
            }
        }
        return List.copyOf(byUnit.values());
    }
}
