package org.parasift.classify.internal.classifier;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.parasift.classify.Decision;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/**
 * An article of an export, whose body may lie between the fields of a database. Only the body is analyzed. This class moves
 * its results back to their places in the article, drops the fields and protects the {@link Subheadings}. Immutable.
 */
public final class ExportedText {
    /** The score in the explanation of a field, which no model has scored. */
    private static final double CERTAIN = 20;

    private final Article whole;
    private final List<Paragraph> ranges;
    private final Article body;
    private final Subheadings subheadings;
    private final ExportedHeader header;

    /** The index in the body of each line of the article, or -1 for a field. */
    private final int[] bodyLines;

    /** Creates a text whose body has the given ranges; see {@link ArticleContext#withExportedBody}. */
    ExportedText(Article whole, List<Paragraph> ranges, Subheadings subheadings, ExportedHeader header) {
        this.subheadings = subheadings;
        this.header = header;
        this.whole = whole;
        this.ranges = List.copyOf(ranges);
        this.bodyLines = new int[whole.paragraphs().size()];
        Arrays.fill(bodyLines, -1);
        int previous = -1;
        for (int i = 0; i < ranges.size(); i++) {
            Paragraph range = ranges.get(i);
            if (range.index() <= previous || !endsItsLine(range)) {
                throw new IllegalArgumentException(
                        "article " + whole.id() + ": " + range + " (expected the ends of paragraphs, in order)");
            }
            previous = range.index();
            bodyLines[previous] = i;
        }
        this.body = joinRanges();
    }

    private boolean endsItsLine(Paragraph range) {
        if (range.index() >= bodyLines.length) {
            return false;
        }
        Paragraph line = whole.paragraphs().get(range.index());
        return range.length() > 0 && range.start() >= line.start() && range.end() == line.end();
    }

    /** Adjacent lines keep the whitespace between them, and a blank line replaces a field. */
    private Article joinRanges() {
        StringBuilder text = new StringBuilder();
        List<Paragraph> lines = new ArrayList<>();
        int block = 0;
        for (int i = 0; i < ranges.size(); i++) {
            Paragraph range = ranges.get(i);
            if (i > 0) {
                Paragraph previous = whole.paragraphs().get(ranges.get(i - 1).index());
                Paragraph line = whole.paragraphs().get(range.index());
                boolean adjacent = line.index() == previous.index() + 1;
                text.append(adjacent ? whole.text().substring(previous.end(), line.start()) : "\n\n");
                block += adjacent && line.block() == previous.block() ? 0 : 1;
            }
            lines.add(new Paragraph(i, block, text.length(), text.length() + range.length()));
            text.append(whole.text(range));
        }
        return new Article(whole.id(), text.append('\n').toString(), lines);
    }

    /** Returns whether this describes an article, and the model has a label for its fields. */
    boolean appliesTo(Article article, Model model) {
        return model.labels().contains(model.policy().dropLabel()) && whole.equals(article);
    }

    Article body() {
        return body;
    }

    public ExportedHeader header() {
        return header;
    }

    /** Returns the index in the body of a line that is not a field. */
    int bodyLine(int line) {
        return bodyLines[line];
    }

    /** Divides a line into its field or label, and its part of the body. Either may be empty. */
    public List<String> fieldAndBody(Paragraph line) {
        int index = bodyLine(line.index());
        int start = index < 0 ? line.end() : ranges.get(index).start();
        String field = start > line.start()
                ? whole.text().substring(line.start(), start)
                : header.ruled().label(index);
        return List.of(field, whole.text().substring(start, line.end()));
    }

    /** Returns the article's predictions. Only if they are {@code divided} is a label such as "Full text:" a segment. */
    List<Verdict> verdicts(List<Verdict> ofBody, Model model, boolean divided) {
        Kind<Verdict> kind = new Kind<>(verdict -> verdict, (old, moved) -> moved, field -> field, verdict -> false);
        return merge(ofBody, model, divided, kind);
    }

    List<Explanation> explanations(List<Explanation> ofBody, Model model, boolean divided) {
        List<Reason> reasons = List.of(new Reason("bias", 1, 0), new Reason("export:field", 1, CERTAIN));
        Kind<Explanation> kind = new Kind<>(
                Explanation::verdict,
                ExportedText::withVerdict,
                field -> new Explanation(field, field.label(), 0, CERTAIN, reasons),
                explanation -> false);
        return merge(ofBody, model, divided, kind);
    }

    /** Only a subheading gets another decision. A reason that adds nothing to the score records that. */
    private static Explanation withVerdict(Explanation old, Verdict verdict) {
        List<Reason> reasons = new ArrayList<>(old.reasons());
        if (verdict.decision() != old.verdict().decision()) {
            reasons.add(new Reason("export:subheading", 1, 0));
        }
        return new Explanation(verdict, old.label(), old.output(), old.score(), reasons);
    }

    /**
     * A kind of result that holds a prediction.
     *
     * @param verdict reads the prediction
     * @param withVerdict replaces it
     * @param ofField creates the result of a field
     * @param hasRule tests whether a rule has overridden the model
     */
    public record Kind<T>(
            Function<T, Verdict> verdict,
            BiFunction<T, Verdict, T> withVerdict,
            Function<Verdict, T> ofField,
            Predicate<T> hasRule) {}

    /** Moves the results of the body to their places in the article, and adds those of the fields. */
    public <T> List<T> merge(List<T> ofBody, Model model, boolean divided, Kind<T> kind) {
        List<List<T>> byLine = new ArrayList<>();
        for (T result : ofBody) {
            if (kind.verdict.apply(result).paragraph().index() == byLine.size()) {
                byLine.add(new ArrayList<>());
            }
            byLine.getLast().add(result);
        }
        List<T> merged = new ArrayList<>();
        for (Paragraph line : whole.paragraphs()) {
            if (bodyLine(line.index()) < 0) {
                merged.add(kind.ofField.apply(field(line, model)));
            } else {
                merged.addAll(moveTo(line, byLine.get(bodyLine(line.index())), model, divided, kind));
            }
        }
        return subheadings.lines().isEmpty() ? merged : protectSubheadings(merged, kind);
    }

    private <T> List<T> protectSubheadings(List<T> results, Kind<T> kind) {
        if (Subheadings.goWithArticle(results.stream().map(kind.verdict).toList())) {
            return results;
        }
        List<T> changed = new ArrayList<>();
        for (T result : results) {
            Verdict verdict = kind.verdict.apply(result);
            boolean isFinal = kind.hasRule.test(result) || !endsInBody(verdict.paragraph());
            changed.add(isFinal ? result : kind.withVerdict.apply(result, subheadings.protect(verdict)));
        }
        return changed;
    }

    /** Returns whether a line or segment is more than a field or a label. */
    private boolean endsInBody(Paragraph range) {
        int index = bodyLine(range.index());
        return index >= 0 && range.end() > ranges.get(index).start();
    }

    private <T> List<T> moveTo(Paragraph line, List<T> segments, Model model, boolean divided, Kind<T> kind) {
        int index = bodyLine(line.index());
        int start = ranges.get(index).start();
        int shift = start - body.paragraphs().get(index).start();
        T first = segments.getFirst();
        boolean labelled = start > line.start();
        // A dropped line is always one segment.
        if (segments.size() == 1
                && (!labelled || !divided || kind.verdict.apply(first).decision() == Decision.DROP)) {
            return List.of(kind.withVerdict.apply(first, at(line, kind.verdict.apply(first))));
        }
        List<T> moved = new ArrayList<>();
        if (labelled) {
            int length = ParagraphSplitter.trim(whole.text().substring(line.start(), start))
                    .length();
            moved.add(kind.ofField.apply(field(part(line, line.start(), line.start() + length), model)));
        }
        for (T segment : segments) {
            Verdict verdict = kind.verdict.apply(segment);
            Paragraph range = verdict.paragraph();
            moved.add(kind.withVerdict.apply(
                    segment, at(part(line, range.start() + shift, range.end() + shift), verdict)));
        }
        return List.copyOf(moved);
    }

    private static Paragraph part(Paragraph line, int start, int end) {
        return new Paragraph(line.index(), line.block(), start, end);
    }

    private static Verdict at(Paragraph range, Verdict old) {
        return new Verdict(range, old.label(), old.probability(), old.decision(), old.probabilities(), old.basis());
    }

    private static Verdict field(Paragraph range, Model model) {
        String label = model.policy().dropLabel();
        double[] probabilities = new double[model.labels().size()];
        probabilities[model.labels().indexOf(label)] = 1;
        return new Verdict(range, label, 1, Decision.DROP, new Probabilities(model.labels(), probabilities));
    }
}
