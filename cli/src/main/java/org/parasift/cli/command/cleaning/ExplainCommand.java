package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Explanation;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.MarkupOptions;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.command.options.SingleOutputOption;
import org.parasift.cli.output.Figures;
import org.parasift.io.document.Document;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.read.InputFiles;
import org.parasift.train.corpus.InputException;
import org.parasift.train.report.Context;
import org.parasift.train.report.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Explains predictions by their strongest feature contributions. */
@Command(name = "explain", header = "Shows why a paragraph gets its prediction.", footer = """

                For each paragraph, the output has its text, probability, thresholds and decision, then the feature contributions, strongest first. They add up to the score on the last line; positive ones support the label named there. Feature names are in brackets.

                Examples:
                  parasift explain article.txt --paragraph 3
                  parasift explain article.txt --reasons 100 -o reasons.txt""")
public final class ExplainCommand extends BaseCommand {
    @Mixin
    private final InputOptions input = new InputOptions();

    @Mixin
    private final ModelOption model = new ModelOption();

    @Mixin
    private final MarkupOptions markup = new MarkupOptions();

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

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    /** What each score of {@link Link#EITHER} detects. */
    private static final List<String> TAKEN_FOR =
            List.of("boilerplate", "text from another article", "an off-topic article");

    private final Context context = new Context();

    @Override
    protected int run() throws IOException {
        MarkupChoice pages = markup.read(model);
        Model read = model.read(console);
        input.readFor(read);
        ParagraphClassifier classifier = pages.applyTo(ParagraphClassifier.of(read));
        int[] code = {ExitCode.DONE};
        output.write(
                console,
                out -> code[0] = new DocumentRun(console, input, null, !output.toFile())
                        .run(
                                document -> document instanceof Document.Text text
                                        ? explained(text, classifier)
                                        : document.id() + ": not explained\n\n",
                                (document, text) -> out.write(text)));
        return code[0];
    }

    private String explained(Document.Text document, ParagraphClassifier classifier) {
        int all = document.article().paragraphs().size();
        if (paragraph != null && (paragraph < 0 || paragraph >= all)) {
            throw new InputException(
                    InputFiles.shown(document.origin().file()),
                    0,
                    "paragraph " + paragraph,
                    all == 1 ? "0, it has one paragraph" : "0 to " + (all - 1));
        }
        StringBuilder text = new StringBuilder();
        IntFunction<List<String>> around = context.of(document.article());
        ParagraphClassifier own = document.configure(classifier);
        List<Explanation> explanations = paragraph == null
                ? own.explain(document.article())
                : List.of(own.explain(document.article(), paragraph));
        for (Explanation why : explanations) {
            List<String> facts = around.apply(why.verdict().paragraph().index());
            explain(text, document, classifier.model(), why, facts);
        }
        return text.toString();
    }

    private void explain(StringBuilder text, Document.Text document, Model read, Explanation why, List<String> facts) {
        DecisionPolicy policy = read.policy();
        Verdict verdict = why.verdict();
        text.append(document.id() + ", paragraph " + verdict.paragraph().index() + ": "
                + document.article().text(verdict.paragraph()) + "\n"
                + verdict.label() + ", probability " + Figures.probability(verdict.probability()));
        if (verdict.probabilities().labels().contains(policy.dropLabel())) {
            text.append("; P(" + policy.dropLabel() + ") "
                    + Figures.probability(verdict.probability(policy.dropLabel())) + ", " + Figures.thresholds(policy));
        }
        text.append("; decision " + verdict.decision() + "\n");
        if (!facts.isEmpty()) {
            text.append("context: " + String.join("; ", facts) + "\n");
        }
        List<Reason> rest = new ArrayList<>(why.reasons());
        for (Reason reason : why.strongest(reasons)) {
            rest.remove(reason);
            String words = MarkupWording.of(reason).orElseGet(() -> Wording.of(reason));
            String name = words.equals(reason.feature()) ? "" : "  [" + reason.feature() + "]";
            text.append(Figures.line(Figures.signed(reason.contribution()), words + name));
        }
        if (!rest.isEmpty()) {
            double sum = rest.stream().mapToDouble(Reason::contribution).sum();
            text.append(Figures.line(Figures.signed(sum), Figures.count(rest.size(), "weaker contribution")));
        }
        // The second stage scores boilerplate and text from unrelated articles together.
        boolean both = why.output() == 0 && read.secondTrees().isPresent();
        boolean several = read.link() == Link.EITHER && why.output() < TAKEN_FOR.size() && !both;
        String takenFor = several ? ", as " + TAKEN_FOR.get(why.output()) : "";
        text.append(Figures.line(Figures.signed(why.score()), "score for " + why.label() + takenFor));
        text.append('\n');
    }
}
