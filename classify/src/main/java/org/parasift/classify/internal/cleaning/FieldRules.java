package org.parasift.classify.internal.cleaning;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.internal.classifier.ExportedText;
import org.parasift.classify.internal.cleaning.PhraseRules.Phrase;
import org.parasift.classify.internal.cleaning.Predictions.Entry;

/** Applies phrase rules to the parts of an export that the model does not read: its fields and their labels. */
record FieldRules(ExportedText export, PhraseRules rules, List<String> dropLabels) {
    /** Overrides the predictions for the whole article. A phrase in a label decides its whole line. */
    Predictions applyTo(Predictions predictions) {
        if (rules.isEmpty()) {
            return predictions;
        }
        List<String> lines = predictions.paragraphs().stream()
                .map(line -> String.join("", export.fieldAndBody(line.verdict().paragraph())))
                .toList();
        Map<Integer, Phrase> keeper = new HeaderRules(export.header(), rules).keeperOfHeadline(lines);
        List<Entry> paragraphs = new ArrayList<>();
        List<Entry> segments = new ArrayList<>();
        for (List<Entry> own : predictions.segmentsByParagraph()) {
            int index = paragraphs.size();
            Entry line = predictions.paragraphs().get(index);
            Optional<Entry> decided = phraseIn(line)
                    .or(() -> Optional.ofNullable(keeper.get(index)))
                    .map(phrase -> line.overridden(phrase, dropLabels));
            paragraphs.add(decided.orElse(line));
            segments.addAll(decided.map(List::of).orElse(own));
        }
        return new Predictions(paragraphs, segments);
    }

    private Optional<Phrase> phraseIn(Entry line) {
        List<String> parts = export.fieldAndBody(line.verdict().paragraph());
        if (parts.getFirst().isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(rules.winners(parts).get(0))
                .filter(phrase -> phrase.keep() || !line.isKeptByPhrase());
    }
}
