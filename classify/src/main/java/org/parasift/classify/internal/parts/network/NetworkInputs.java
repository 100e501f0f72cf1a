package org.parasift.classify.internal.parts.network;

import java.util.List;
import java.util.function.IntFunction;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.Input;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.network.TextEncoder;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Paragraph;

/** Encodes the units of a text with what its layout shows about them. Owned by one thread. */
public final class NetworkInputs {
    private final TextEncoder encoder;

    public NetworkInputs(SubwordVectors vectors) {
        this.encoder = new TextEncoder(vectors);
    }

    /** Counts the characters of the units that are long enough to be prose. */
    public static long prose(UnitLayout units) {
        long prose = 0;
        for (Paragraph unit : units.layout().article().paragraphs()) {
            prose += unit.length() >= TextEncoder.PROSE ? unit.length() : 0;
        }
        return prose;
    }

    /**
     * Encodes a window of an article.
     *
     * @param page has the layout's article open
     * @param prose the result of {@link #prose}
     */
    public void encode(UnitLayout units, AnalyzedPage page, Window window, boolean otherLanguage, long prose) {
        encode(units, window, otherLanguage, prose, unit -> encoder.add(page, unit));
    }

    /** Does the same for the text of the layout's article. Training has no other use for its tokens. */
    public void encode(UnitLayout units, char[] chars, Window window, boolean otherLanguage, long prose) {
        List<Paragraph> paragraphs = units.layout().article().paragraphs();
        IntFunction<EncodedUnit> add = unit -> encoder.add(
                chars, paragraphs.get(unit).start(), paragraphs.get(unit).end());
        encode(units, window, otherLanguage, prose, add);
    }

    private void encode(
            UnitLayout units, Window window, boolean otherLanguage, long prose, IntFunction<EncodedUnit> add) {
        encoder.clear(otherLanguage);
        for (int i = window.start(); i < window.end(); i++) {
            EncodedUnit unit = add.apply(i);
            describeSyntax(units.layout(), i, unit);
            if (units.kind(i) != Segment.Kind.LINE) {
                describeSegment(units, i, unit);
            }
        }
        encoder.finish(prose);
    }

    /** Encodes the first paragraph of a page as an article of one unit. */
    public void encode(AnalyzedPage page) {
        int length = page.length(0);
        encoder.clear(false);
        encoder.add(page, 0);
        encoder.finish(length >= TextEncoder.PROSE ? length : 0);
    }

    private static void describeSyntax(Layout layout, int index, EncodedUnit unit) {
        LineForm form = layout.markdownForm(index);
        unit.set(Input.LAYOUT_ONLY_LINKS, form == LineForm.LINKS);
        unit.set(Input.LAYOUT_HEADLINE, form == LineForm.HEADLINE);
        unit.set(Input.LAYOUT_SUBHEADING, layout.isSubheading(index));
        unit.set(Input.LAYOUT_TABLE, layout.isTable(index));
    }

    private static void describeSegment(UnitLayout units, int index, EncodedUnit unit) {
        List<Segment> segments = units.segments();
        Segment segment = segments.get(index);
        unit.set(segment.kind() == Segment.Kind.ATTACHED ? Input.LAYOUT_ATTACHED : Input.LAYOUT_FLATTENED, true);
        unit.set(Input.LAYOUT_CONTINUES_LINE, segment.start() > 0);
        unit.set(
                Input.LAYOUT_LINE_CONTINUES,
                index + 1 < segments.size() && segments.get(index + 1).line() == segment.line());
        unit.set(Input.LAYOUT_CONTINUES_SENTENCE, units.tied().get(index));
    }

    /** Returns a unit of the encoded window, counted from its start. */
    public EncodedUnit unit(int index) {
        return encoder.unit(index);
    }
}
