package org.parasift.io.internal.word;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import javax.xml.stream.XMLStreamException;
import org.parasift.io.internal.binary.OfficePart;
import org.parasift.io.internal.word.RunProperties.Property;

/** Reads the visible runs in the main part of a Word file, or in one of its notes (ECMA-376, 17.3). */
final class WordBody {
    private static final int MAX_INSTRUCTION_LENGTH = 256;
    private static final char ASCII_END = 0x80;

    private final OfficePart part;
    private final WordStyles styles;

    /** Returns the paragraphs of the note for the element name and id of a reference. */
    private final BiFunction<String, String, Optional<List<String>>> notes;

    private final WordText text;

    /** The paragraphs around the current one, innermost first. A text box has paragraphs inside a paragraph. */
    private final Deque<OpenParagraph> outer = new ArrayDeque<>();

    /** The instruction of the current field, until its result shows some text. */
    private final StringBuilder instruction = new StringBuilder();

    private OpenParagraph paragraph = new OpenParagraph();

    /** Whether the last paragraph continues in the next, as a drop cap does. */
    private boolean joined;

    private int openEquations;

    /** The formatting of a paragraph and of its current run. */
    private static final class OpenParagraph {
        String style = "";
        boolean dropCap;
        boolean markDeleted;
        RunProperties run = RunProperties.NONE;

        /** Whether a paragraph inside this one has begun a text box that is still open. */
        boolean inTextBox;

        RunFormat format() {
            return run.format(dropCap);
        }
    }

    WordBody(
            OfficePart part,
            WordStyles styles,
            BiFunction<String, String, Optional<List<String>>> notes,
            WordText text) {
        this.part = part;
        this.styles = styles;
        this.notes = notes;
        this.text = text;
    }

    /** Reads up to the end tag of {@code parent}, which is empty for the whole part. */
    void read(String parent) throws IOException, XMLStreamException {
        for (String name = part.nextTag(); !name.isEmpty() && !name.equals(parent); name = part.nextTag()) {
            if (part.isAtStartTag()) {
                begin(name);
            } else {
                end(name);
            }
        }
    }

    private void begin(String name) throws IOException, XMLStreamException {
        switch (name) {
            case "p" -> beginParagraph();
            case "pPr" -> readParagraphProperties();
            case "r" -> beginRun(RunProperties.NONE);
            case "rPr" -> beginRun(RunProperties.read(part));
            case "tbl" -> endJoinedParagraph();
            case "bookmarkStart" -> text.addBookmark(part.attribute("name"));
            case "line" -> text.addRule();
            case "prstGeom" -> {
                if (part.attribute("prst").equals("line")) {
                    text.addRule();
                }
            }
            case "oMath" -> openEquations++;
            case "altChunk" -> text.skipEmbeddedDocument();
            case "OLEObject" -> text.skipObject(part.attribute("ProgID"));
            // tracked changes, phonetic readings, the copy of a drawing for older programs, and formatting of no run
            case "del", "moveFrom", "rt", "Fallback", "ctrlPr", "sdtPr", "sdtEndPr" -> part.skipElement();
            default -> {
                Optional<EquationPart> equationPart = equationPart(name);
                if (equationPart.isPresent()) {
                    text.beginEquationPart(equationPart.get());
                } else if (!outer.isEmpty() && !paragraph.run.isOn(Property.HIDDEN)) {
                    addContent(name);
                }
            }
        }
    }

    private void end(String name) throws IOException {
        switch (name) {
            case "p" -> endParagraph();
            case "tc" -> endJoinedParagraph();
            case "txbxContent" -> endTextBox();
            case "fldSimple" -> endField();
            case "oMath" -> openEquations--;
            default -> {
                Optional<EquationPart> equationPart = equationPart(name);
                if (equationPart.isPresent()) {
                    text.endEquationPart(equationPart.get());
                }
            }
        }
    }

    private void beginParagraph() {
        if (!outer.isEmpty() && !paragraph.inTextBox) {
            paragraph.inTextBox = true;
            text.beginTextBox();
        }
        outer.push(paragraph);
        paragraph = new OpenParagraph();
        joined = false;
    }

    private void readParagraphProperties() throws XMLStreamException {
        String dropCap = "";
        for (String name = part.next("pPr"); !name.isEmpty(); name = part.next("pPr")) {
            if (name.equals("rPr")) {
                paragraph.markDeleted = RunProperties.read(part).isOn(Property.DELETED);
                continue;
            }
            switch (name) {
                case "pStyle" -> paragraph.style = part.attribute("val");
                case "framePr" -> dropCap = part.attribute("dropCap");
                default -> {}
            }
            part.skipElement();
        }
        paragraph.dropCap =
                List.of("drop", "margin").contains(dropCap.isEmpty() ? styles.dropCap(paragraph.style) : dropCap);
    }

    private void beginRun(RunProperties direct) {
        paragraph.run = styles.resolve(direct, paragraph.style);
    }

    private Optional<EquationPart> equationPart(String name) {
        return openEquations > 0 ? EquationPart.named(name) : Optional.empty();
    }

    private void addContent(String name) throws IOException, XMLStreamException {
        switch (name) {
            case "t" -> addText(part.literalText().replace('\n', ' '));
            case "br", "cr" -> text.append("\n", paragraph.format());
            case "tab", "ptab" -> text.append("\t", paragraph.format());
            case "noBreakHyphen" -> text.append("-", paragraph.format());
            case "sym", "symEx" -> {
                instruction.setLength(0);
                int code = Integer.parseInt(part.attribute("char"), 16);
                text.appendSymbol(code, part.attribute("font"), paragraph.format());
            }
            case "footnoteReference", "endnoteReference" ->
                notes.apply(name, part.attribute("id")).ifPresentOrElse(text::addNote, text::skipMissingNote);
            case "fldSimple" -> addInstruction(part.attribute("instr"));
            case "instrText" -> addInstruction(part.literalText());
            case "fldChar" -> {
                if (part.attribute("fldCharType").equals("end")) {
                    endField();
                }
            }
            default -> {}
        }
    }

    /** A run has one font for ASCII and one for other characters (17.3.2.26). */
    private void addText(String characters) throws IOException {
        RunFormat format = paragraph.format();
        Optional<SymbolFont> asciiFont = paragraph.run.symbolFont(true);
        Optional<SymbolFont> otherFont = paragraph.run.symbolFont(false);
        for (int start = 0, end = 0; start < characters.length(); start = end) {
            boolean ascii = characters.charAt(start) < ASCII_END;
            while (end < characters.length() && (characters.charAt(end) < ASCII_END) == ascii) {
                end++;
            }
            text.append(characters.substring(start, end), ascii ? asciiFont : otherFont, format);
            instruction.setLength(0);
        }
    }

    private void addInstruction(String more) {
        instruction.append(more, 0, Math.min(more.length(), MAX_INSTRUCTION_LENGTH - instruction.length()));
    }

    private void endField() throws IOException {
        text.appendField(instruction.toString(), paragraph.format());
        instruction.setLength(0);
    }

    private void endParagraph() throws IOException {
        endTextBox();
        joined = paragraph.dropCap || paragraph.markDeleted;
        paragraph = outer.pop();
        if (!joined) {
            text.endParagraph();
            endTextBox();
        }
        part.release();
    }

    /** A paragraph cannot continue in another cell, or in a table. */
    private void endJoinedParagraph() throws IOException {
        if (joined) {
            joined = false;
            text.endOpenParagraph();
        }
    }

    private void endTextBox() throws IOException {
        if (paragraph.inTextBox) {
            paragraph.inTextBox = false;
            joined = false;
            text.endTextBox();
        }
    }
}
