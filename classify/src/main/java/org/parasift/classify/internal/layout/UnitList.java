package org.parasift.classify.internal.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.parasift.classify.internal.layout.Span.Role;
import org.parasift.classify.internal.segmenter.Piece;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.classify.internal.text.Punctuation;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Collects the units of one article, and assembles their {@link UnitLayout}. */
final class UnitList {
    private final VisibleText visible;
    private final List<String> texts = new ArrayList<>();
    private final List<Passage> passages = new ArrayList<>();
    private final List<Piece> pieces = new ArrayList<>();
    private final List<Span> spans = new ArrayList<>();
    private final Map<Integer, LineForm> markdownForms = new HashMap<>();
    private final BitSet tied = new BitSet();
    private final BitSet cards = new BitSet();
    private boolean hasHeadline;
    private boolean isDivided;

    UnitList(VisibleText visible) {
        this.visible = visible;
    }

    /** Adds a passage as one unit. */
    void add(Passage passage, Piece whole) {
        for (Paragraph line : passage.lines()) {
            spans.add(new Span(line.index(), line.start(), line.end(), Role.CONTENT, texts.size()));
        }
        addUnit(passage, whole, passage.start(), passage.end());
    }

    /** Adds the pieces of a passage, given their {@linkplain PassageCuts#ranges ranges} and which are tied. */
    void add(Passage passage, List<Piece> own, int[] ranges, Predicate<Integer> isTied) {
        isDivided = true;
        List<Paragraph> lines = passage.lines();
        for (int i = 0; i < own.size(); i++) {
            int start = ranges[2 * i];
            int end = ranges[2 * i + 1];
            int next = Search.first(lines, line -> line.end() > start);
            for (; next < lines.size() && lines.get(next).start() < end; next++) {
                Paragraph line = lines.get(next);
                spans.add(new Span(
                        line.index(),
                        Math.max(start, line.start()),
                        Math.min(end, line.end()),
                        Role.CONTENT,
                        texts.size()));
            }
            tied.set(texts.size(), i > 0 && isTied.test(i));
            addUnit(passage, own.get(i), start, end);
        }
    }

    private void addUnit(Passage passage, Piece piece, int sourceStart, int sourceEnd) {
        if (visible.isOnlyLinks(sourceStart, sourceEnd)) {
            markdownForms.put(texts.size(), LineForm.LINKS);
            cards.set(texts.size(), visible.isCard(passage.lines()));
        } else if (passage.kind() == Passage.Kind.TITLE && !hasHeadline) {
            markdownForms.put(texts.size(), LineForm.HEADLINE);
            hasHeadline = true;
        }
        String text = passage.text().substring(piece.start(), piece.end());
        if (passage.kind() == Passage.Kind.QUOTATION) {
            text = Quotations.straightened(Quotations.ofBlockQuote(text));
        } else if (passage.visible().mayHave(Punctuation.CURLY_DOUBLE_QUOTE)) {
            text = Quotations.straightened(text);
        }
        texts.add(text);
        passages.add(passage);
        pieces.add(piece);
    }

    /** Returns the layout, whose spans refer to the lines of an article. */
    UnitLayout build(Article lines, UnscoredLines unscored) {
        BitSet attributions = Attributions.find(texts);
        List<Layout.Traits> traits = new ArrayList<>(texts.size());
        for (int unit = 0; unit < texts.size(); unit++) {
            Passage passage = passages.get(unit);
            traits.add(new Layout.Traits(
                    passage.lines().size(),
                    passage.kind() == Passage.Kind.TABLE,
                    passage.kind() == Passage.Kind.SUBHEADING,
                    attributions.get(unit)));
        }
        unmarkOversizedCards();
        // A paragraph that continues after a page number precedes that line.
        spans.sort(Comparator.comparingInt(Span::line));
        Layout layout = Layout.ofUnits(PassageArticles.of(lines, passages, texts), texts, markdownForms, traits);
        return new UnitLayout(layout, unscored.mergedWith(spans), isDivided ? pieces : List.of(), tied, cards);
    }

    /** Unmarks a card with half of the text, because an unclosed anchor can enclose a whole article. */
    private void unmarkOversizedCards() {
        long length =
                cards.isEmpty() ? 0 : texts.stream().mapToLong(String::length).sum();
        for (int unit = cards.nextSetBit(0); unit >= 0; unit = cards.nextSetBit(unit + 1)) {
            cards.set(unit, 2L * passages.get(unit).text().length() < length);
        }
    }
}
