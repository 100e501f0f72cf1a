package org.parasift.classify.internal.parts.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.text.units.Search;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.SourceRange.Role;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Collects the units of one article, and assembles their {@link UnitLayout}. */
final class UnitList {
    private final VisibleText visible;
    private final List<String> texts = new ArrayList<>();
    private final List<VisibleParagraph> paragraphs = new ArrayList<>();
    private final List<Segment> segments = new ArrayList<>();
    private final List<SourceRange> ranges = new ArrayList<>();
    private final Map<Integer, LineForm> markdownForms = new HashMap<>();
    private final BitSet tied = new BitSet();
    private final BitSet cards = new BitSet();
    private boolean hasHeadline;
    private boolean isDivided;

    UnitList(VisibleText visible) {
        this.visible = visible;
    }

    /** Adds a paragraph as one unit. */
    void add(VisibleParagraph paragraph, Segment whole) {
        for (Paragraph line : paragraph.lines()) {
            ranges.add(new SourceRange(line.index(), line.start(), line.end(), Role.CONTENT, texts.size()));
        }
        addUnit(paragraph, whole, paragraph.start(), paragraph.end());
    }

    /** Adds the segments of a paragraph, given their {@linkplain SourceCuts#offsets offsets} and which are tied. */
    void add(VisibleParagraph paragraph, List<Segment> own, int[] offsets, Predicate<Integer> isTied) {
        isDivided = true;
        List<Paragraph> lines = paragraph.lines();
        for (int i = 0; i < own.size(); i++) {
            int start = offsets[2 * i];
            int end = offsets[2 * i + 1];
            int next = Search.first(lines, line -> line.end() > start);
            for (; next < lines.size() && lines.get(next).start() < end; next++) {
                Paragraph line = lines.get(next);
                ranges.add(new SourceRange(
                        line.index(),
                        Math.max(start, line.start()),
                        Math.min(end, line.end()),
                        Role.CONTENT,
                        texts.size()));
            }
            tied.set(texts.size(), i > 0 && isTied.test(i));
            addUnit(paragraph, own.get(i), start, end);
        }
    }

    private void addUnit(VisibleParagraph paragraph, Segment segment, int sourceStart, int sourceEnd) {
        if (visible.isOnlyLinks(sourceStart, sourceEnd)) {
            markdownForms.put(texts.size(), LineForm.LINKS);
            cards.set(texts.size(), visible.isCard(paragraph.lines()));
        } else if (paragraph.kind() == VisibleParagraph.Kind.TITLE && !hasHeadline) {
            markdownForms.put(texts.size(), LineForm.HEADLINE);
            hasHeadline = true;
        }
        String text = paragraph.text().substring(segment.start(), segment.end());
        if (paragraph.kind() == VisibleParagraph.Kind.QUOTATION) {
            text = Quotations.straightened(Quotations.ofBlockQuote(text));
        } else if (paragraph.visible().mayHave(Punctuation.CURLY_DOUBLE_QUOTE)) {
            text = Quotations.straightened(text);
        }
        texts.add(text);
        paragraphs.add(paragraph);
        segments.add(segment);
    }

    /** Returns the layout, whose ranges refer to the lines of an article. */
    UnitLayout build(Article lines, UnscoredLines unscored) {
        BitSet attributions = Attributions.find(texts);
        List<Layout.Traits> traits = new ArrayList<>(texts.size());
        for (int unit = 0; unit < texts.size(); unit++) {
            VisibleParagraph paragraph = paragraphs.get(unit);
            traits.add(new Layout.Traits(
                    paragraph.lines().size(),
                    paragraph.kind() == VisibleParagraph.Kind.TABLE,
                    paragraph.kind() == VisibleParagraph.Kind.SUBHEADING,
                    attributions.get(unit)));
        }
        unmarkOversizedCards();
        // A paragraph that continues after a page number precedes that line.
        ranges.sort(Comparator.comparingInt(SourceRange::line));
        Layout layout = Layout.ofUnits(VisibleArticles.of(lines, paragraphs, texts), texts, markdownForms, traits);
        return new UnitLayout(layout, unscored.mergedWith(ranges), isDivided ? segments : List.of(), tied, cards);
    }

    /** Unmarks a card with half of the text, because an unclosed anchor can enclose a whole article. */
    private void unmarkOversizedCards() {
        long length =
                cards.isEmpty() ? 0 : texts.stream().mapToLong(String::length).sum();
        for (int unit = cards.nextSetBit(0); unit >= 0; unit = cards.nextSetBit(unit + 1)) {
            cards.set(unit, 2L * paragraphs.get(unit).text().length() < length);
        }
    }
}
