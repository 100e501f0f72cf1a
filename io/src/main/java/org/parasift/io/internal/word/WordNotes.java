package org.parasift.io.internal.word;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import org.parasift.io.internal.binary.OfficePackage;
import org.parasift.io.internal.binary.OfficePart;

/** The footnotes and endnotes of a Word file (ECMA-376, 17.11), which are stored apart from their references. */
final class WordNotes {
    /** The paragraphs of each note, by the element name and id of its reference. */
    private final Map<String, List<String>> notes = new HashMap<>();

    /** Reads the notes of the document in the part {@code main}. They count toward the limit of its text. */
    static WordNotes read(OfficePackage zip, String main, WordStyles styles, WordText text)
            throws IOException, XMLStreamException {
        WordNotes notes = new WordNotes();
        for (String kind : List.of("footnote", "endnote")) {
            String name = zip.related(main, kind + "s", "word/" + kind + "s.xml");
            if (zip.has(name)) {
                try (OfficePart part = zip.open(name)) {
                    notes.readAll(part, kind, styles, text);
                    part.finish();
                }
            }
        }
        return notes;
    }

    private void readAll(OfficePart part, String kind, WordStyles styles, WordText text)
            throws IOException, XMLStreamException {
        while (part.find(kind, "")) {
            String reference = kind + "Reference" + part.attribute("id");
            text.reserve(WordText.OVERHEAD_BYTES + reference.length());
            WordText note = text.beginNote();
            new WordBody(part, styles, this::take, note).read(kind);
            notes.put(reference, text.endNote(note));
        }
    }

    /** Returns the paragraphs of a note, unless it is missing. A second reference to it gets none. */
    Optional<List<String>> take(String element, String id) {
        return Optional.ofNullable(notes.replace(element + id, List.of()));
    }
}
