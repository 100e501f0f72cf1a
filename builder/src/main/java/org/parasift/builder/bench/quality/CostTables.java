package org.parasift.builder.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.io.ArticleIO;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.text.Article;
import org.parasift.train.internal.markup.LabelledPage;

/** Times the built-in model without each part that can be skipped. */
final class CostTables {
    private static final int ARTICLES = 300;
    private static final int PAGES = 60;
    private static final int ROUNDS = 12;

    /** The articles take so little time that the JIT compiler is still at work after the usual rounds. */
    private static final int ARTICLE_ROUNDS_FACTOR = 8;

    private final List<Article> articles;
    private final List<String> pages;
    private final int rounds;

    CostTables(List<Article> texts, Path pageFile, boolean quick) throws IOException {
        this.articles = sample(texts, ARTICLES);
        this.pages = sample(
                LabelledPage.readLines(
                        pageFile, List.of("html"), json -> json.path("html").asText()),
                PAGES);
        this.rounds = quick ? 1 : ROUNDS;
    }

    private static <T> List<T> sample(List<T> all, int size) {
        int count = Math.min(size, all.size());
        return IntStream.range(0, count)
                .mapToObj(i -> all.get(i * all.size() / count))
                .toList();
    }

    private static ArticleCleaner cleaner(Model model) {
        return ArticleCleaner.of(ParagraphClassifier.of(model));
    }

    private double[] timeArticles(List<ArticleCleaner> cleaners) {
        List<Consumer<String>> tasks = new ArrayList<>();
        cleaners.forEach(cleaner -> tasks.add(text -> cleaner.clean(text).text()));
        return CleaningTimes.seconds(
                tasks, articles.stream().map(Article::text).toList(), ARTICLE_ROUNDS_FACTOR * rounds);
    }

    List<Table> all() {
        return List.of(textModel(), otherModels(), pageRules());
    }

    private Table textModel() {
        Model builtIn = ParagraphClassifier.builtIn().model();
        MaskedNetworks masked = new MaskedNetworks(builtIn, articles);
        Model reference = masked.unmasked();
        Map<String, ArticleCleaner> cleaners = new LinkedHashMap<>();
        cleaners.put("all parts", cleaner(reference));
        cleaners.put("recurrent layers", cleaner(masked.withoutRecurrentLayers()));
        Ablation.RULES.forEach(rule -> cleaners.put(
                Ablation.name(rule), cleaner(NewsModel.of(reference).without(rule))));
        return timeTable(
                "Without the recurrent layers or a rule",
                "The time for " + articles.size()
                        + " English articles on one thread, without the pass for unrelated paragraphs."
                        + " A masked input is still computed, so inputs"
                        + " are not timed here; `bench network` times the encoder and the embeddings.",
                List.copyOf(cleaners.keySet()),
                timeArticles(List.copyOf(cleaners.values())));
    }

    private static TableValue relative(double[] times, int row) {
        long percent = Math.round(100 * times[row] / times[0]);
        return new TableValue(percent + "%", (double) percent, true, false);
    }

    private Table otherModels() {
        ArticleCleaner builtIn = ArticleCleaner.builtIn();
        Map<String, ArticleCleaner> cleaners = new LinkedHashMap<>();
        cleaners.put("built-in model", builtIn);
        cleaners.put("--whole-lines", builtIn.wholeLines());
        cleaners.put("--keep-unrelated", builtIn.keepUnrelated());
        cleaners.put("--any-topic", builtIn.anyTopic());
        cleaners.put("--any-topic --keep-unrelated", builtIn.anyTopic().keepUnrelated());
        return timeTable(
                "Cleaning options",
                "These options switch off a part of the built-in model. `--any-topic` can take longer, because the pass"
                        + " for unrelated paragraphs then also reads the off-topic articles.",
                List.copyOf(cleaners.keySet()),
                timeArticles(List.copyOf(cleaners.values())));
    }

    private Table pageRules() {
        Map<String, Consumer<String>> cleaners = new LinkedHashMap<>();
        cleaners.put("all rules", pageCleaner(MarkupModel.builtIn()));
        for (FixedRule rule : FixedRule.values()) {
            if (rule.isForMarkup()) {
                cleaners.put(
                        Ablation.name(rule), pageCleaner(MarkupModel.builtIn().without(rule)));
            }
        }
        return timeTable(
                "Without a rule for web pages",
                "The time for " + pages.size() + " pages, including parsing. The HTML extraction report shows what each"
                        + " rule changes.",
                List.copyOf(cleaners.keySet()),
                CleaningTimes.seconds(List.copyOf(cleaners.values()), pages, rounds));
    }

    private static Consumer<String> pageCleaner(MarkupModel model) {
        ArticleCleaner cleaner = ArticleCleaner.of(MarkupChoice.of(model).applyTo(ParagraphClassifier.builtIn()));
        return html -> cleaner.clean(ArticleIO.fromHtml(html)).text();
    }

    private static Table timeTable(String title, String text, List<String> names, double[] times) {
        List<List<Object>> cells = IntStream.range(0, names.size())
                .mapToObj(row -> List.<Object>of(names.get(row), relative(times, row)))
                .toList();
        return new Table(title, text, "Variant | Time", cells);
    }
}
