package org.parasift.cli.command;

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
import org.parasift.cli.output.Figures;
import org.parasift.io.document.Document;
import org.parasift.io.internal.read.InputFiles;
import org.parasift.train.corpus.InputException;
import org.parasift.train.report.Context;
import org.parasift.train.report.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Explains verdicts by the features that contribute most to them. */
@Command(
        name = "explain",
        description = "Prints why a paragraph gets its verdict: probability, thresholds, decision, and the"
                + " contributions that add up to the score.",
        footer = """

                First comes the paragraph, then its verdict and what is to be seen around it. Then the contributions, the
                strongest first: positive ones speak for the label of the last line, negative ones against it. They add up
                to the score. In brackets: the feature's name in the model.

                Examples:
                  parasift explain article.txt --paragraph 3
                  parasift explain article.txt --reasons 100 -o reasons.txt""")
final class ExplainCommand extends Verb {
    @Mixin
    private final InputOptions input = new InputOptions();

    @Mixin
    private final ModelOption model = new ModelOption();

    @Option(
            names = {"-p", "--paragraph"},
            paramLabel = "N",
            description = "The paragraph, counted from 0 (default: all).")
    private @Nullable Integer paragraph;

    @Option(
            names = "--reasons",
            converter = OptionValues.Count.class,
            paramLabel = "N",
            description = "How many contributions are printed one by one (default: 12).")
    private int reasons = 12;

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    /** What the scores of {@link Link#EITHER} take a paragraph for, in their order. */
    private static final List<String> TAKEN_FOR =
            List.of("part of the site", "prose of another story", "an article on another subject");

    private final Context context = new Context();

    @Override
    int run() throws IOException {
        Model read = model.read(console);
        input.readFor(read);
        ParagraphClassifier classifier = ParagraphClassifier.of(read);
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
        ParagraphClassifier own = classifier.forSite(document::site).withTitle(document::title);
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
            String words = Wording.of(reason);
            String name = words.equals(reason.feature()) ? "" : "  [" + reason.feature() + "]";
            text.append(Figures.line(Figures.signed(reason.contribution()), words + name));
        }
        if (!rest.isEmpty()) {
            double sum = rest.stream().mapToDouble(Reason::contribution).sum();
            text.append(Figures.line(Figures.signed(sum), Figures.count(rest.size(), "weaker contribution")));
        }
        // A second score weighs what belongs to the site and what to other stories together.
        boolean both = why.output() == 0 && read.secondTrees().isPresent();
        boolean several = read.link() == Link.EITHER && why.output() < TAKEN_FOR.size() && !both;
        String takenFor = several ? ", as " + TAKEN_FOR.get(why.output()) : "";
        text.append(Figures.line(Figures.signed(why.score()), "score for " + why.label() + takenFor));
        text.append('\n');
    }
}
