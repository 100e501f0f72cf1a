package org.parasift.classify.internal.parts.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.parts.segmenter.LearnedJoiner;
import org.parasift.classify.internal.parts.segmenter.LiteralBreaks;
import org.parasift.classify.internal.parts.segmenter.ParagraphDivider;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.classify.internal.text.StyledLetters;
import org.parasift.classify.internal.text.lines.LineGroups;
import org.parasift.classify.internal.text.lines.LineJoiner;
import org.parasift.classify.internal.text.markdown.Markdown;
import org.parasift.classify.internal.text.units.Search;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/** Reads Markdown, joins broken lines and divides merged ones, before anything is scored. Owned by one thread. */
public final class UnitReader {
    private final LineJoiner joiner;
    private final ParagraphDivider divider;
    private final boolean screens;
    private final boolean decodesEntities;
    private final boolean readsTypography;

    /** Creates a reader. If it {@code screens}, it skips the paragraphs in which a cheap test finds nothing to divide. */
    public UnitReader(Segmenter segmenter, EnglishCheck english, boolean screens) {
        this(segmenter, english, screens, false, false);
    }

    /** Creates a reader that may also decode HTML entities, which would change the predictions of earlier models. */
    public UnitReader(Segmenter segmenter, EnglishCheck english, boolean screens, boolean decodesEntities) {
        this(segmenter, english, screens, decodesEntities, false);
    }

    /** Creates a reader that may also read styled letters as plain ones, and separate headlines in capitals. */
    public UnitReader(
            Segmenter segmenter,
            EnglishCheck english,
            boolean screens,
            boolean decodesEntities,
            boolean readsTypography) {
        this.joiner = new LearnedJoiner(segmenter.gaps(), segmenter.joins()::score, english);
        this.divider = new ParagraphDivider(segmenter.gaps(), segmenter.margins(), english, screens);
        this.screens = screens;
        this.decodesEntities = decodesEntities;
        this.readsTypography = readsTypography;
    }

    /** Returns whether styled letters are read as plain ones. */
    public boolean readsTypography() {
        return readsTypography;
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
        MarkdownParagraphs found = new MarkdownParagraphs(lines, markdown, structure, visible);
        List<VisibleParagraph> paragraphs = normalized(chars.clone(), found.paragraphs());
        boolean hasEntities = decodesEntities && lines.text().indexOf('&') >= 0;
        if (hasEntities) {
            paragraphs = paragraphs.stream()
                    .map(paragraph -> paragraph.with(paragraph.visible().decoded()))
                    .toList();
        }
        if (readsTypography
                && (StyledLetters.mayOccur(chars, 0, chars.length)
                        || (hasEntities && lines.text().contains("&#")))) {
            paragraphs = withPlainLetters(paragraphs);
        }
        if (!structure.isWrapped()) {
            paragraphs = joined(lines, paragraphs);
        }
        paragraphs = FillerText.without(paragraphs, lines.text(), found.unscored());
        paragraphs = IntroducedLists.withoutLinkedItems(paragraphs, structure, visible, found.unscored());

        long length = length(paragraphs);
        UnitList units = new UnitList(visible);
        for (int index = 0; index < paragraphs.size(); index++) {
            VisibleParagraph paragraph = withDoubleMarks(paragraphs.get(index));
            Segment whole = Segment.whole(index, paragraph.text().length());
            if (divides && paragraph.text().length() >= shortestDivided && isDivisible(paragraph, visible)) {
                addDivided(
                        paragraph, whole, length, new SourceCuts(paragraph, lines.text(), markdown, structure), units);
            } else {
                units.add(paragraph, whole);
            }
        }
        UnitLayout layout = units.build(lines, found.unscored());
        return lines == source ? layout : inLinesOf(source, lines, layout);
    }

    private static long length(List<VisibleParagraph> paragraphs) {
        long length = 0;
        for (VisibleParagraph paragraph : paragraphs) {
            length += paragraph.text().length();
        }
        return length;
    }

    private void addDivided(
            VisibleParagraph paragraph, Segment whole, long articleLength, SourceCuts cuts, UnitList units) {
        List<Segment> found = divider.divide(paragraph.text(), whole, articleLength, cuts::allows);
        List<Segment> segments = readsTypography
                ? divider.separateCapitals(paragraph.text(), found, articleLength, cuts::allows)
                : found;
        if (segments.size() == 1) {
            units.add(paragraph, whole);
        } else {
            units.add(
                    paragraph,
                    segments,
                    cuts.offsets(segments),
                    i -> divider.isDoubtfulGap(paragraph.text(), segments.get(i - 1), segments.get(i)));
        }
    }

    /** Returns an article with line breaks for its literal ones, and between the segments of its merged lines. */
    public Article restoreLineBreaks(Article source) {
        // A shorter line is divided only at attached boilerplate, which gets no line of its own.
        UnitLayout layout = read(source, true, screens ? ParagraphDivider.MERGED_ARTICLE : 0);
        return RestoredLines.of(source, layout);
    }

    private static List<VisibleParagraph> normalized(char[] chars, List<VisibleParagraph> paragraphs) {
        if (Tokenizer.normalize(chars, 0, chars.length) == chars.length) {
            return paragraphs;
        }
        return paragraphs.stream()
                .map(paragraph -> paragraph.with(paragraph.visible().normalized()))
                .toList();
    }

    private static List<VisibleParagraph> withPlainLetters(List<VisibleParagraph> paragraphs) {
        boolean keepsFullWidth = StyledLetters.isEastAsian(
                paragraphs.stream().map(VisibleParagraph::text).collect(Collectors.joining()));
        return paragraphs.stream()
                .map(paragraph -> paragraph.with(paragraph.visible().withPlainLetters(keepsFullWidth)))
                .toList();
    }

    /** Joins the lines that the syntax does not explain: wrapped plain text, sentences broken at links, and plain tables. */
    private List<VisibleParagraph> joined(Article lines, List<VisibleParagraph> paragraphs) {
        String[] texts = new String[paragraphs.size()];
        for (int index = 0; index < texts.length; index++) {
            texts[index] = paragraphs.get(index).text();
        }
        LineGroups groups = new LineGroups(
                VisibleArticles.firstLines(lines, paragraphs),
                VisibleArticles.of(lines, paragraphs, Arrays.asList(texts)),
                texts,
                joiner,
                index -> !paragraphs.get(index).kind().isProse(),
                index -> paragraphs.get(index).visible().mayHave(Punctuation.CELL_BORDER));
        Map<Integer, List<VisibleParagraph>> byFirst = new HashMap<>();
        for (int index = 0; index < paragraphs.size(); index++) {
            if (groups.first(index) != index) {
                byFirst.computeIfAbsent(groups.first(index), first -> new ArrayList<>(List.of(paragraphs.get(first))))
                        .add(paragraphs.get(index));
            }
        }
        if (byFirst.isEmpty()) {
            return paragraphs;
        }
        List<VisibleParagraph> joined = new ArrayList<>();
        for (int index = 0; index < paragraphs.size(); index++) {
            VisibleParagraph paragraph = paragraphs.get(index);
            List<VisibleParagraph> parts = byFirst.get(index);
            if (parts != null) {
                joined.add(VisibleParagraph.join(
                        parts, groups.isRow(index) ? VisibleParagraph.Kind.TABLE : paragraph.kind()));
            } else if (groups.first(index) == index) {
                joined.add(paragraph);
            }
        }
        return joined;
    }

    private static VisibleParagraph withDoubleMarks(VisibleParagraph paragraph) {
        return paragraph.with(Quotations.withDoubleMarks(paragraph.visible()));
    }

    /** A cut could remove the marker of one line in a longer quotation, or the end of struck-out text. */
    private static boolean isDivisible(VisibleParagraph paragraph, VisibleText visible) {
        boolean isCuttable = paragraph.kind() == VisibleParagraph.Kind.QUOTATION
                ? paragraph.lines().size() == 1
                : !paragraph.text().startsWith("~~");
        return isCuttable && paragraph.kind().isProse() && !visible.isOnlyLinks(paragraph.start(), paragraph.end());
    }

    /** Renumbers the lines of the ranges, after literal line breaks have added some. */
    private static UnitLayout inLinesOf(Article source, Article lines, UnitLayout layout) {
        List<SourceRange> ranges = new ArrayList<>(layout.ranges().size());
        for (SourceRange range : layout.ranges()) {
            int unit = range.role() == SourceRange.Role.DEPENDENT
                    ? lineEndingAt(source, lines.paragraphs().get(range.unit()).end())
                    : range.unit();
            ranges.add(
                    new SourceRange(lineEndingAt(source, range.end()), range.start(), range.end(), range.role(), unit));
        }
        return new UnitLayout(layout.layout(), ranges, layout.segments(), layout.tied(), layout.cards());
    }

    private static int lineEndingAt(Article article, int end) {
        return Search.first(article.paragraphs(), line -> line.end() >= end);
    }
}
