package org.parasift.builder.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.classify.internal.parts.language.EnglishCheck;
import org.parasift.classify.internal.parts.layout.UnitReader;
import org.parasift.classify.internal.parts.network.NetworkInputs;
import org.parasift.classify.internal.parts.network.UnitRow;
import org.parasift.classify.internal.parts.network.Window;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.text.Article;

/** Extracts the training rows of a network. Not thread-safe. */
public final class NetworkRows {
    private final EnglishCheck english;
    private final UnitReader reader;
    private final NetworkInputs inputs;

    /** Creates an extractor for a network that is to work with these parts' language identifier and segment model. */
    public NetworkRows(NewsParts parts, SubwordVectors vectors) {
        this.english = Objects.requireNonNull(parts.languageId(), "languageId").englishCheck();
        this.reader = new UnitReader(parts.segmenter().orElseThrow(), english, false, true);
        this.inputs = new NetworkInputs(vectors);
    }

    /** Returns the rows of each window. It divides and encodes as a classifier does, but scores the gaps of every paragraph. */
    public List<List<UnitRow>> extract(Article article) {
        UnitLayout units = reader.read(article, true);
        char[] chars = units.layout().article().text().toCharArray();
        int size = units.layout().article().paragraphs().size();
        boolean otherLanguage = english.measure(chars, 0, chars.length).isOther();
        long prose = NetworkInputs.prose(units);
        int[] starts = new int[size];
        int[] ends = new int[size];
        for (SourceRange range : units.ranges()) {
            if (range.role() == SourceRange.Role.CONTENT) {
                starts[range.unit()] = ends[range.unit()] == 0 ? range.start() : starts[range.unit()];
                ends[range.unit()] = range.end();
            }
        }
        List<List<UnitRow>> windows = new ArrayList<>();
        for (int next = 0; next < size; next = Window.of(next, size).scoredEnd()) {
            Window window = Window.of(next, size);
            inputs.encode(units, chars, window, otherLanguage, prose);
            List<UnitRow> rows = new ArrayList<>();
            for (int i = window.start(); i < window.end(); i++) {
                rows.add(new UnitRow(inputs.unit(i - window.start()).copy(), starts[i], ends[i], window.scores(i)));
            }
            windows.add(rows);
        }
        return windows;
    }
}
