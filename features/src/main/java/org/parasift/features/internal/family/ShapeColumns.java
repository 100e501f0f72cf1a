package org.parasift.features.internal.family;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.ParagraphLayout;
import org.parasift.features.internal.text.ParagraphLayout.Beginning;
import org.parasift.features.internal.text.ParagraphLayout.Ending;
import org.parasift.features.internal.text.ShapeCounter;

/** Describes a paragraph's shape: its length, start, end, word types and punctuation. */
public record ShapeColumns() implements DenseFamily {
    private static final Beginning[] BEGINNINGS = Beginning.values();
    private static final Ending[] ENDINGS = Ending.values();

    private static final List<Column> COLUMNS = createColumns();

    @Override
    public String line() {
        return "shape";
    }

    @Override
    public boolean usesContext() {
        return false;
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    private static List<Column> createColumns() {
        List<Column> columns = new ArrayList<>();
        columns.add(Column.number("shape:chars", 20, 40, 60, 80, 110, 160, 240, 400));
        columns.add(Column.number("shape:words", 2, 4, 6, 9, 12, 16, 24, 40));
        columns.add(Column.number("shape:sentences", 1, 2, 3));
        columns.add(Column.number("shape:words-per-sentence", 5, 10, 15, 25));
        columns.add(Column.number("shape:word-length", 4, 4.5, 5, 6));
        columns.add(Column.number("shape:capitals", 0.02, 0.05, 0.1, 0.2, 0.5));
        columns.add(Column.number("shape:digits", 0.01, 0.05, 0.2));
        columns.add(Column.number("shape:marks", 0.01, 0.02, 0.04, 0.1));
        columns.add(Column.number("shape:title-words", 0.1, 0.2, 0.35, 0.5, 0.7, 0.9));
        columns.add(Column.number("shape:capital-words", 0.01, 0.1, 0.5));
        columns.add(Column.number("shape:number-words", 0.01, 0.1, 0.3));
        columns.add(Column.number("shape:small-words", 0.1, 0.25, 0.4, 0.5));
        columns.add(Column.number("shape:you-words", 0.01, 0.1));
        columns.add(Column.number("shape:in-brackets", 0.01, 0.2, 0.5));
        columns.add(Column.number("shape:label-words", 1, 2, 4));
        columns.add(Column.flag("shape:label-capitals"));
        columns.add(Column.flag("shape:address"));
        columns.add(Column.flag("shape:time"));
        columns.add(Column.flag("shape:year"));
        columns.add(Column.flag("shape:credit"));
        columns.add(Column.flag("shape:open-quote"));
        columns.add(Column.number("shape:glued-words", 0.01, 0.05));
        columns.add(Column.flag("shape:folded-in"));
        columns.add(Column.flag("shape:headline"));
        columns.add(Column.flag("shape:ends-in-quote"));
        for (Beginning beginning : BEGINNINGS) {
            columns.add(Column.flag("shape:begins-" + beginning.name().toLowerCase(Locale.ROOT)));
        }
        for (Ending ending : ENDINGS) {
            columns.add(Column.flag("shape:ends-" + ending.name().toLowerCase(Locale.ROOT)));
        }
        return List.copyOf(columns);
    }

    @Override
    public void fill(AnalyzedPage page, int paragraph, float[] into, int at) {
        ArticleText text = page.text();
        ParagraphLayout layout = page.layout();
        ShapeCounter counts = page.shapeCounter();
        counts.read(text, page.vocabulary(), paragraph);
        float chars = Math.max(1, text.length(paragraph));
        float words = Math.max(1, layout.words(paragraph));
        into[at++] = text.length(paragraph);
        into[at++] = layout.words(paragraph);
        into[at++] = counts.sentences;
        into[at++] = layout.words(paragraph) / (float) Math.max(1, counts.sentences);
        into[at++] = counts.wordChars / words;
        into[at++] = counts.capitals / chars;
        into[at++] = counts.digits / chars;
        into[at++] = counts.marks / chars;
        into[at++] = counts.titleWords / words;
        into[at++] = counts.capitalWords / words;
        into[at++] = counts.numberWords / words;
        into[at++] = counts.stopWords / words;
        into[at++] = counts.youWords / words;
        into[at++] = counts.inBrackets / chars;
        into[at++] = counts.labelWords;
        into[at++] = flag(counts.labelCapitals);
        into[at++] = flag(counts.address);
        into[at++] = flag(counts.time);
        into[at++] = flag(counts.year);
        into[at++] = flag(counts.credit);
        into[at++] = flag(counts.openQuote);
        into[at++] = counts.gluedWords / words;
        into[at++] = counts.insertedChars / chars;
        into[at++] = flag(layout.headline(paragraph));
        into[at++] = flag(counts.endsInQuote);
        for (Beginning beginning : BEGINNINGS) {
            into[at++] = flag(layout.beginning(paragraph) == beginning);
        }
        for (Ending ending : ENDINGS) {
            into[at++] = flag(layout.ending(paragraph) == ending);
        }
    }

    private static float flag(boolean on) {
        return on ? 1 : 0;
    }
}
