package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Explanation;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Template;
import org.parasift.classify.Topic;
import org.parasift.classify.TopicModel;
import org.parasift.classify.Verdict;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.MarkupOptions;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.internal.TemplateCoverage;
import org.parasift.cli.internal.WholeLinesOption;
import org.parasift.cli.internal.explain.ContributionList;
import org.parasift.cli.internal.explain.LabelExplanations;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.read.InputFiles;
import org.parasift.io.internal.write.Rescue;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.train.corpus.InputException;
import org.parasift.train.report.Context;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Explains predictions by their strongest feature contributions. */
@Command(name = "explain", header = "Shows why an article or paragraph gets its prediction.", footer = """

                Each article starts with its topic and the words behind it. For each paragraph, the output has its text, probability, thresholds and decision, then the feature contributions, strongest first. They add up to the score on the last line; positive ones support the label named there. Feature names are in brackets. A line that is divided into segments is followed by the explanation of each.

                Examples:
                  parasift explain article.txt --paragraph 3
                  parasift explain articles.csv --id articles:17
                  parasift explain article.txt --reasons 100 -o reasons.txt""")
public final class ExplainCommand extends BaseCommand {
    @Mixin
    private final InputOptions input = new InputOptions();

    @Mixin
    private final ModelOption model = new ModelOption();

    @Mixin
    private final MarkupOptions markup = new MarkupOptions();

    @Mixin
    private final WholeLinesOption wholeLines = new WholeLinesOption();

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Explain only the article with this id, as shown in the cleaning report. Repeatable.")
    private List<String> ids = new ArrayList<>();

    @Option(
            names = {"-p", "--paragraph"},
            paramLabel = "N",
            description = "Zero-based index of the paragraph to explain (default: all).")
    private @Nullable Integer paragraph;

    @Option(
            names = "--reasons",
            converter = OptionValues.Count.class,
            paramLabel = "N",
            description = "Number of contributions to list (default: 12).")
    private int reasons = 12;

    @Option(
            names = "--label",
            paramLabel = "LABEL",
            description = "For a multi-label model, explain this label (default: the predicted ones). Repeatable.")
    private List<String> labels = new ArrayList<>();

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    /** What each score of {@link Link#EITHER} detects. */
    private static final List<String> TAKEN_FOR =
            List.of("boilerplate", "text from another article", "an off-topic article");

    private static final int MANY_RECORDS = 10;

    private final Context context = new Context();
    private final SplitRows splitRows = new SplitRows();
    private List<String> modelLabels = List.of();

    @Override
    protected void run() throws IOException {
        Optional<MultiLabelClassifier> multiLabel = model.readMultiLabel(console);
        Function<Document.Text, String> explainer =
                multiLabel.isPresent() ? labelExplainer(multiLabel.get()) : paragraphExplainer();
        TemplateCoverage coverage = model.templateCoverage();
        output.write(console, out -> {
            if (ids.isEmpty()) {
                explainAll(explainer, coverage, out);
            } else {
                explainSelected(explainer, coverage, out);
            }
        });
        coverage.warn(console);
        splitRows.warn(console, modelLabels);
    }

    private Function<Document.Text, String> paragraphExplainer() throws IOException {
        check(labels.isEmpty(), "--label requires a model from train --multi-label");
        Model read = model.read(console);
        MarkupChoice pages = markup.read(model, read);
        input.readFor(read);
        modelLabels = read.labels();
        ParagraphClassifier classifier = pages.applyTo(ParagraphClassifier.of(read));
        return text -> explained(text, classifier);
    }

    private Function<Document.Text, String> labelExplainer(MultiLabelClassifier classifier) {
        check(paragraph == null, "--paragraph does not apply to a multi-label model, which reads whole texts");
        for (String label : labels) {
            check(
                    classifier.labels().contains(label),
                    model.shown() + " has no label " + InputException.quote(label)
                            + " ('parasift inspect' lists them)");
        }
        input.readWholeRecords();
        return new LabelExplanations(classifier, labels, new ContributionList(reasons))::of;
    }

    private void explainAll(Function<Document.Text, String> explainer, TemplateCoverage coverage, RecordOutput out)
            throws IOException {
        Function<Document, String> explain = document ->
                document instanceof Document.Text text ? explainer.apply(text) : document.id() + ": not explained\n\n";
        DocumentRun run = new DocumentRun(console, input, Rescue.NONE, null, !output.toFile()).checking(coverage);
        exitCode = run.run(explain, (document, text) -> {
            splitRows.add(document);
            out.write(text);
        });
        if (run.records() > MANY_RECORDS) {
            console.complain("the input has " + Figures.grouped(run.records()) + " records; use --id to select one");
        }
    }

    /** Reads the whole input, because ids may repeat. Errors in other records do not matter. */
    private void explainSelected(Function<Document.Text, String> explainer, TemplateCoverage coverage, RecordOutput out)
            throws IOException {
        Set<String> wanted = ids.stream().map(ExplainCommand::normalize).collect(Collectors.toSet());
        Set<String> missing = new TreeSet<>(wanted);
        String example = "";
        try (Documents documents = input.open(console)) {
            while (documents.hasNext()) {
                Document document = documents.next();
                String id = normalize(document.id());
                example = example.isEmpty() ? id : example;
                if (!wanted.contains(id)) {
                    continue;
                }
                missing.remove(id);
                if (document instanceof Document.Text text) {
                    splitRows.add(text);
                    coverage.add(text.templateSiteSupplier());
                    out.write(explainer.apply(text));
                } else if (document instanceof Document.Failed failed) {
                    console.complain(failed.reason());
                    exitCode = ExitCode.BAD_INPUT;
                }
            }
        }
        for (String id : missing) {
            console.complain(String.join(", ", input.names()) + ": no article has the id " + InputException.quote(id)
                    + (example.isEmpty() ? "" : " (the first id is " + InputException.quote(example) + ")"));
            exitCode = ExitCode.BAD_INPUT;
        }
    }

    private static String normalize(String id) {
        return id.replaceAll("\r\n?|\n", " ").strip();
    }

    private String explained(Document.Text document, ParagraphClassifier classifier) {
        Article article = document.article();
        int all = article.paragraphs().size();
        if (paragraph != null && (paragraph < 0 || paragraph >= all)) {
            throw new InputException(
                    InputFiles.shown(document.origin().file()),
                    0,
                    "paragraph " + paragraph + " of article " + InputException.quote(document.id()),
                    all == 1 ? "0, it has one paragraph" : "0 to " + (all - 1));
        }
        StringBuilder text = new StringBuilder();
        ParagraphClassifier configured = document.configure(classifier);
        List<Verdict> verdicts = configured.classify(article);
        Optional<Topic> topic = configured.topic(article);
        topic.ifPresent(found -> explainTopic(text, document, configured, found));
        // Older models have no topic model; their topic score is explained with each paragraph.
        ParagraphClassifier own = topic.isPresent() ? configured.anyTopic() : configured;
        CleanedArticle cleaned = wholeLines.applyTo(ArticleCleaner.of(own)).clean(article);
        Map<Integer, String> segments = explainSegments(document, own, cleaned);
        IntFunction<List<String>> around = context.of(article);
        boolean isFiltered =
                topic.isPresent() && verdicts.stream().anyMatch(verdict -> verdict.basis() == Basis.SUBJECT);
        for (Explanation why : paragraph == null ? own.explain(article) : List.of(own.explain(article, paragraph))) {
            int index = why.verdict().paragraph().index();
            DecisionPolicy policy = classifier.model().policy();
            text.append(document.id() + ", paragraph " + index + ": " + article.text(index) + "\n");
            String actual = describe(verdicts.get(index), policy);
            String withoutTopic = describe(why.verdict(), policy);
            text.append(actual
                    + (actual.equals(withoutTopic) && !isFiltered ? "" : "without the topic filter: " + withoutTopic));
            if (why.verdict().basis() == Basis.TEMPLATE) {
                text.append(describe(cleaned.template(index).orElseThrow()));
            } else {
                explain(text, classifier.model(), why, around.apply(index));
            }
            boolean isDropped = verdicts.get(index).decision() == Decision.DROP;
            if (segments.containsKey(index)) {
                text.append(isDropped ? "segments without the topic filter:\n\n" : "")
                        .append(segments.get(index));
            }
        }
        return text.toString();
    }

    /** Returns the explanation of its segments for each paragraph that has several. */
    private Map<Integer, String> explainSegments(
            Document.Text document, ParagraphClassifier classifier, CleanedArticle cleaned) {
        if (cleaned.segments().size() == cleaned.verdicts().size()) {
            return Map.of();
        }
        Map<Paragraph, String> removed = cleaned.removed().stream()
                .collect(Collectors.toMap(span -> span.verdict().paragraph(), RemovedSpan::reason));
        Map<Integer, List<Explanation>> byParagraph = classifier.explainSegments(document.article()).stream()
                .collect(Collectors.groupingBy(why -> why.verdict().paragraph().index()));
        byParagraph.values().removeIf(segments -> segments.size() == 1);
        Map<Integer, String> explained = new HashMap<>();
        byParagraph.forEach(
                (index, segments) -> explained.put(index, describe(document, classifier.model(), segments, removed)));
        return explained;
    }

    private String describe(
            Document.Text document, Model read, List<Explanation> segments, Map<Paragraph, String> removalReasons) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < segments.size(); i++) {
            Verdict verdict = segments.get(i).verdict();
            Paragraph span = verdict.paragraph();
            text.append(document.id() + ", paragraph " + span.index() + ", segment " + i + " (offsets " + span.start()
                    + " to " + span.end() + "): " + document.article().text(span) + "\n");
            text.append(verdict.label() + ", probability " + Figures.probability(verdict.probability()) + "; decision "
                    + verdict.decision() + (removalReasons.containsKey(span) ? ": " + removalReasons.get(span) : "")
                    + "\n");
            explain(text, read, segments.get(i), List.of());
        }
        return text.toString();
    }

    private static String describe(Template template) {
        String action = template.action() == Template.Action.DROP ? "dropped" : "kept";
        String lines =
                switch (template.match()) {
                    case WORDS -> "the same words as";
                    case NAMES -> "the same words, apart from names, as";
                    case PREFIX -> "the same prefix as";
                };
        return action + " by a template for " + (template.site().isEmpty() ? "every site" : template.site())
                + (template.articles() > 0 ? ": " + template.reason() : "")
                + "\nit matches lines with " + lines + " “" + normalize(template.line()) + "”\n\n";
    }

    private void explainTopic(StringBuilder text, Document.Text document, ParagraphClassifier classifier, Topic topic) {
        TopicModel filter = classifier.model().topicModel().orElseThrow();
        text.append(document.id() + (document.title().isEmpty() ? "" : ": " + normalize(document.title())) + "\n");
        text.append("topic: " + topic.status().field());
        if (topic.probability().isEmpty()) {
            text.append(" (unsupported language, or too short to identify)\n\n");
            return;
        }
        text.append(", probability " + Figures.probability(topic.probability().getAsDouble())
                + (classifier.model().judgesSubject()
                        ? "; drop below " + filter.threshold() + ", review below " + filter.review()
                        : "; the topic filter is disabled")
                + "\n");
        List<Reason> words = classifier.explainTopic(document.article());
        new ContributionList(reasons).append(text, words, ContributionList.sum(words), filter.name());
    }

    private static String describe(Verdict verdict, DecisionPolicy policy) {
        String drop = verdict.probabilities().labels().contains(policy.dropLabel())
                ? "; P(" + policy.dropLabel() + ") " + Figures.probability(verdict.probability(policy.dropLabel()))
                        + ", " + Figures.thresholds(policy)
                : "";
        return verdict.label() + ", probability " + Figures.probability(verdict.probability()) + drop + "; decision "
                + verdict.decision() + "\n";
    }

    private void explain(StringBuilder text, Model read, Explanation why, List<String> facts) {
        if (!facts.isEmpty()) {
            text.append("context: " + String.join("; ", facts) + "\n");
        }
        // A network or a second stage scores boilerplate and text from unrelated articles together.
        boolean both = why.output() == 0
                && (read.trees().isEmpty() || read.secondTrees().isPresent());
        boolean several = read.link() == Link.EITHER && why.output() < TAKEN_FOR.size() && !both;
        String takenFor = several ? ", as " + TAKEN_FOR.get(why.output()) : "";
        new ContributionList(reasons)
                .append(text, why.strongest(why.reasons().size()), why.score(), why.label() + takenFor);
    }
}
