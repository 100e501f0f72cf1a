package org.parasift.classify.internal.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.classify.internal.language.EnglishCheck;
import org.parasift.classify.internal.markdown.Markdown;
import org.parasift.classify.internal.segmenter.LearnedJoiner;
import org.parasift.classify.internal.segmenter.LiteralBreaks;
import org.parasift.classify.internal.segmenter.ParagraphDivider;
import org.parasift.classify.internal.segmenter.Piece;
import org.parasift.classify.internal.segmenter.Segmenter;
import org.parasift.classify.internal.text.LineGroups;
import org.parasift.classify.internal.text.LineJoiner;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/** Reads Markdown, joins broken lines and divides merged ones, before anything is scored. Owned by one thread. */
public final class UnitReader {
    private final LineJoiner joiner;
    private final ParagraphDivider divider;
    private final boolean screens;

    /** Creates a reader. If it {@code screens}, it skips the paragraphs in which a cheap test finds nothing to divide. */
    public UnitReader(Segmenter segmenter, EnglishCheck english, boolean screens) {
        this.joiner = new LearnedJoiner(segmenter.gaps(), segmenter.joins()::score, english);
        this.divider = new ParagraphDivider(segmenter.gaps(), segmenter.margins(), english, screens);
        this.screens = screens;
    }

    /** Finds the units of an article. Unless {@code divides}, each of its lines stays whole. */
    public UnitLayout read(Article source, boolean divides) {
        return read(source, divides, 0);
    }

    @SuppressWarnings("ReferenceEquality") // an article without literal breaks is returned as it is
    private UnitLayout read(Article source, boolean divides, int shortestDivided) {
        Article lines = divides ? LiteralBreaks.replace(source) : source;
        Markdown markdown = Markdown.read(lines.text());
        MarkdownLines structure = new MarkdownLines(lines, markdown);
        char[] chars = lines.text().toCharArray();
        VisibleText visible = new VisibleText(lines, chars, markdown);
        MarkdownPassages found = new MarkdownPassages(lines, markdown, structure, visible);
        List<Passage> passages = normalized(chars.clone(), found.passages());
        if (!structure.isWrapped()) {
            passages = joined(lines, passages);
        }
        passages = FillerText.without(passages, lines.text(), found.unscored());
        passages = IntroducedLists.withoutLinkedItems(passages, structure, visible, found.unscored());

        long length = length(passages);
        UnitList units = new UnitList(visible);
        for (int index = 0; index < passages.size(); index++) {
            Passage passage = withDoubleMarks(passages.get(index));
            Piece whole = Piece.whole(index, passage.text().length());
            if (divides && passage.text().length() >= shortestDivided && isDivisible(passage, visible)) {
                addDivided(passage, whole, length, new PassageCuts(passage, lines.text(), markdown, structure), units);
            } else {
                units.add(passage, whole);
            }
        }
        UnitLayout layout = units.build(lines, found.unscored());
        return lines == source ? layout : inLinesOf(source, lines, layout);
    }

    private static long length(List<Passage> passages) {
        long length = 0;
        for (Passage passage : passages) {
            length += passage.text().length();
        }
        return length;
    }

    private void addDivided(Passage passage, Piece whole, long articleLength, PassageCuts cuts, UnitList units) {
        List<Piece> pieces = divider.divide(passage.text(), whole, articleLength, cuts::allows);
        if (pieces.size() == 1) {
            units.add(passage, whole);
        } else {
            units.add(
                    passage,
                    pieces,
                    cuts.ranges(pieces),
                    i -> divider.isDoubtfulGap(passage.text(), pieces.get(i - 1), pieces.get(i)));
        }
    }

    /** Returns an article with line breaks for its literal ones, and between the pieces of its merged lines. */
    public Article restoreLineBreaks(Article source) {
        // A shorter line is divided only at attached boilerplate, which gets no line of its own.
        UnitLayout layout = read(source, true, screens ? ParagraphDivider.MERGED_ARTICLE : 0);
        return RestoredLines.of(source, layout);
    }

    private static List<Passage> normalized(char[] chars, List<Passage> passages) {
        if (Tokenizer.normalize(chars, 0, chars.length) == chars.length) {
            return passages;
        }
        return passages.stream()
                .map(passage -> passage.with(passage.visible().normalized()))
                .toList();
    }

    /** Joins the lines that the syntax does not explain: wrapped plain text, sentences broken at links, and plain tables. */
    private List<Passage> joined(Article lines, List<Passage> passages) {
        String[] texts = new String[passages.size()];
        for (int index = 0; index < texts.length; index++) {
            texts[index] = passages.get(index).text();
        }
        LineGroups groups = new LineGroups(
                PassageArticles.firstLines(lines, passages),
                PassageArticles.of(lines, passages, Arrays.asList(texts)),
                texts,
                joiner,
                index -> !passages.get(index).kind().isProse(),
                index -> passages.get(index).visible().mayHave(Punctuation.CELL_BORDER));
        Map<Integer, List<Passage>> byFirst = new HashMap<>();
        for (int index = 0; index < passages.size(); index++) {
            if (groups.first(index) != index) {
                byFirst.computeIfAbsent(groups.first(index), first -> new ArrayList<>(List.of(passages.get(first))))
                        .add(passages.get(index));
            }
        }
        if (byFirst.isEmpty()) {
            return passages;
        }
        List<Passage> joined = new ArrayList<>();
        for (int index = 0; index < passages.size(); index++) {
            Passage passage = passages.get(index);
            List<Passage> parts = byFirst.get(index);
            if (parts != null) {
                joined.add(Passage.join(parts, groups.isRow(index) ? Passage.Kind.TABLE : passage.kind()));
            } else if (groups.first(index) == index) {
                joined.add(passage);
            }
        }
        return joined;
    }

    private static Passage withDoubleMarks(Passage passage) {
        return passage.with(Quotations.withDoubleMarks(passage.visible()));
    }

    /** A cut could remove the marker of one line in a longer quotation, or the end of struck-out text. */
    private static boolean isDivisible(Passage passage, VisibleText visible) {
        boolean isCuttable = passage.kind() == Passage.Kind.QUOTATION
                ? passage.lines().size() == 1
                : !passage.text().startsWith("~~");
        return isCuttable && passage.kind().isProse() && !visible.isOnlyLinks(passage.start(), passage.end());
    }

    /** Renumbers the lines of the spans, after literal line breaks have added some. */
    private static UnitLayout inLinesOf(Article source, Article lines, UnitLayout layout) {
        List<Span> spans = new ArrayList<>(layout.spans().size());
        for (Span span : layout.spans()) {
            int unit = span.role() == Span.Role.DEPENDENT
                    ? lineEndingAt(source, lines.paragraphs().get(span.unit()).end())
                    : span.unit();
            spans.add(new Span(lineEndingAt(source, span.end()), span.start(), span.end(), span.role(), unit));
        }
        return new UnitLayout(layout.layout(), spans, layout.pieces(), layout.tied(), layout.cards());
    }

    private static int lineEndingAt(Article article, int end) {
        return Search.first(article.paragraphs(), line -> line.end() >= end);
    }
}
