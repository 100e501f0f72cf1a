package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.markup.PageBuilder;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** A decision has a reason if it departs from the thresholds or a rule made it, and otherwise has none. */
class DecisionReasonsTest {
    private static final long SEED = 20_270_104;
    private static final int CASES = 60;
    private static final int INPUTS_PER_CLEANER = 6;

    private static final String SHORT_TEXT = "kept because a short text alone may be a headline";
    private static final String SUBHEADING = "kept because it may belong to the headline";

    private static final List<String> STORY = List.of(
            "Armenia and Azerbaijan agree to reopen their border",
            "Armenia and Azerbaijan agreed on Monday to reopen two border crossings after three days of talks.",
            "The foreign ministers said that troops would withdraw by June, and that observers would stay.",
            "Russia, which has a military base in Armenia, was not invited and has not commented on the talks.",
            "Troops leave Iraq",
            "NATO declined to comment.");
    private static final List<String> OTHER_TOPIC = List.of(
            "Whisk the eggs with the sugar until pale, and fold in the flour and the melted butter.",
            "Bake the cake for forty minutes, or until a skewer comes out clean, and let it cool in the tin.",
            "The icing keeps for a week in the fridge, and tastes best with a little lemon zest on top.");
    private static final List<String> OTHER_LANGUAGE = List.of(
            "Die Außenminister beider Länder haben sich am Montag auf eine Öffnung der Grenze geeinigt.",
            "Министры иностранных дел договорились в понедельник открыть границу.",
            "ÐœÐ¸Ð½Ð¸Ñ\u0081Ñ‚Ñ€Ñ‹ Ð´Ð¾Ð³Ð¾Ð²Ð¾Ñ€Ð¸Ð»Ð¸Ñ\u0081ÑŒ Ð¾Ñ‚ÐºÑ€Ñ‹Ñ‚ÑŒ Ð³Ñ€Ð°Ð½Ð¸Ñ†Ñƒ",
            "zzyx qwop");
    private static final List<String> BOILERPLATE = List.of(
            "Read more: Israel strikes targets in southern Lebanon",
            "Read more: Ten beaches to visit this summer",
            "Sign up for our newsletter to get the latest news in your inbox.",
            "Share this article",
            "Tide tables appear on page 12.",
            "Photo: Anna Berg",
            "Envoys Hopeful",
            "404 Not Found");

    private final Random random = new Random(SEED);
    private final Set<String> seen = new TreeSet<>();

    @Test
    void builtInModel() {
        check(ParagraphClassifier.builtIn().model(), this::newsCleaner);
        assertThat(seen).contains(SUBHEADING, "article may be off-topic", "article is off-topic");
    }

    @Test
    void networkThatDropsEverythingWithoutBeingCertain() {
        Model model = NetworkTest.constant(1.5f, Output.TEASER, Network.Offsets.NONE);
        check(model, own -> ArticleCleaner.of(ParagraphClassifier.of(own).withMarkup(Markup.BUILT_IN)));
        assertThat(seen).contains(SHORT_TEXT, "kept because the markup indicates story text");
    }

    @Test
    void treeModels() {
        check(StoredTrees.model(), this::newsCleaner);
        for (String release : List.of("af170ad8", "ec7b20c3")) { // 0.2.0 and 0.4.0
            check(ModelSections.parse(StoredTrees.builtInModelAt(release)), this::newsCleaner);
        }
        assertThat(seen).contains(SHORT_TEXT, "unknown language", "segments have their own drop threshold");
    }

    @Test
    void linearModel() {
        check(Models.articles(), model -> ArticleCleaner.of(withTemplates(ParagraphClassifier.of(model))));
        assertThat(seen).contains("no known words", "kept by a site template", "phrase: newsletter");
    }

    @Test
    void linearModelWithSeveralDropLabels() {
        check(
                Models.threeLabels().withDropLabels(List.of("a", "b")),
                model -> ArticleCleaner.of(ParagraphClassifier.of(model).withMarkup(Markup.BUILT_IN)));
        assertThat(seen).contains("combined probability of a and b", "the markup model has its own thresholds");
    }

    private ArticleCleaner newsCleaner(Model model) {
        long[] keys = {1};
        TopicModel undecided = TopicModel.of(0, keys, new double[] {0}, IdfTable.of(keys, new float[] {1}), 0.1, 0.9);
        ParagraphClassifier classifier = ParagraphClassifier.of(
                        random.nextInt(4) == 0 ? NewsModel.of(model).withTopic(undecided) : model)
                .withMarkup(Markup.BUILT_IN);
        return ArticleCleaner.of(withTemplates(random.nextInt(3) == 0 ? classifier.anyTopic() : classifier));
    }

    private ParagraphClassifier withTemplates(ParagraphClassifier classifier) {
        return random.nextBoolean()
                ? classifier
                : classifier.withTemplates(SiteTemplates.of(List.of(
                        template("Tide tables appear on page 12.", Template.Action.DROP),
                        template("Share this article", Template.Action.KEEP))));
    }

    private static Template template(String line, Template.Action action) {
        return new Template("", line, Template.Match.WORDS, action, 6, 10, 0.6, 0);
    }

    private void check(Model base, Function<Model, ArticleCleaner> cleaners) {
        for (int i = 0; i < CASES; i++) {
            Model model = random.nextBoolean() ? base : base.withDropThreshold(pick(List.of(0.0, 0.2, 0.6, 0.99, 1.0)));
            ArticleCleaner cleaner = cleaners.apply(model).keepAtLeast(random.nextInt(4) == 0 ? 0.9 : 0);
            cleaner = random.nextInt(4) == 0 ? cleaner.keep("newsletter").drop("observers") : cleaner;
            for (int input = 0; input < INPUTS_PER_CLEANER; input++) {
                check(model, CleaningResult.of(clean(cleaner, ParagraphSplitter.split("a", text()))));
            }
        }
    }

    /** Returns one line or several, some of which lack a line break. */
    private String text() {
        List<String> main = pick(List.of(STORY, STORY, OTHER_TOPIC, OTHER_LANGUAGE, BOILERPLATE));
        return IntStream.range(0, pick(List.of(1, 1, 2, 3, 6, 12)))
                .mapToObj(i -> pick(random.nextInt(3) == 0 ? BOILERPLATE : main) + pick(List.of("\n", "\n", "\n", " ")))
                .collect(Collectors.joining());
    }

    /** Cleans an article as text, as a web page, or as a press export whose first line may be a field. */
    private CleanedArticle clean(ArticleCleaner cleaner, Article article) {
        List<Paragraph> lines = article.paragraphs();
        List<Paragraph> body = lines.subList(random.nextInt(Math.min(2, lines.size())), lines.size());
        WebPage page = page(article);
        return switch (random.nextInt(4)) {
            case 0 -> cleaner.clean(page);
            case 1 -> cleaner.clean(ArticleContext.of(page.article()).withExportedPage(page, body));
            default -> cleaner.clean(article);
        };
    }

    private WebPage page(Article article) {
        PageBuilder page = new PageBuilder();
        List<String> tags = pick(List.of(List.of("p"), List.of("p", "p", "h2", "div", "footer")));
        for (Paragraph line : article.paragraphs()) {
            page.open(pick(tags), "", true);
            page.text(line.length());
            page.endLine(line.end());
            page.close();
        }
        return page.build(article.id(), article.text(), PageMetadata.NONE, List.of(), "", "");
    }

    private void check(Model model, CleaningResult result) {
        for (int i = 0; i < result.verdicts().size(); i++) {
            check(model, result, result.verdicts().get(i), result.rule(i), result.decisionReason(i));
        }
        for (int i = 0; i < result.segments().size(); i++) {
            check(model, result, result.segments().get(i), result.segmentRule(i), result.segmentDecisionReason(i));
        }
    }

    private void check(
            Model model, CleanedArticle result, Verdict verdict, Optional<String> rule, Optional<String> reason) {
        reason.ifPresent(seen::add);
        assertThat(reason.isPresent())
                .as(
                        "seed %d: %s under %s has %s in %s",
                        SEED, verdict, model.policy(), reason, result.original().text())
                .isEqualTo(rule.isPresent() || isAlwaysNamed(verdict) || departs(model, verdict));
    }

    private static boolean isAlwaysNamed(Verdict verdict) {
        Basis basis = verdict.basis();
        return verdict.decision() == Decision.REVIEW
                && (basis.isUnreadable() || basis == Basis.UNKNOWN_WORDS || basis == Basis.SUBJECT);
    }

    /** Compares the decision with those for the sum of the drop labels, and for the most probable of them alone. */
    private static boolean departs(Model model, Verdict verdict) {
        List<String> labels = new ArrayList<>(model.dropLabels());
        labels.retainAll(verdict.probabilities().labels());
        if (labels.isEmpty()) {
            return verdict.decision() != Decision.KEEP;
        }
        double sum = labels.stream().mapToDouble(verdict::probability).sum();
        double highest = labels.stream().mapToDouble(verdict::probability).max().orElseThrow();
        return model.policy().decide(sum) != verdict.decision()
                || model.policy().decide(highest) != verdict.decision();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
