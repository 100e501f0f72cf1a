package org.parasift.io.internal.word;

import com.rtfparserkit.rtf.Command;
import java.util.Optional;
import org.parasift.io.internal.word.RunFormat.Position;

/** The state of an RTF group. A group inherits it from its parent, and its changes end with its closing brace. */
final class RtfGroup {
    /** The distance of {@code \dn} or its opposite without a parameter, in half-points. */
    private static final int DEFAULT_OFFSET = 6;

    /** Where the text of a group goes. */
    enum Destination {
        BODY,
        FONT_TABLE,
        BOOKMARK,
        FIELD_INSTRUCTION,
        SHAPE_PROPERTY,
        OBJECT_CLASS,
        /** Has no text of its own, but may contain a text box or the Unicode version of a text. */
        CONTAINER,
        IGNORED
    }

    Destination destination = Destination.BODY;
    int font = RtfFonts.DEFAULT_FONT;

    /** The number of characters that follow each Unicode escape for older programs. */
    int fallbackLength = 1;

    boolean dropCap;
    boolean deleted;
    boolean equation;
    private boolean hidden;
    private boolean struck;
    private Position script = Position.BASELINE;
    private int offset;

    // What this very group began, and has to end. These are not inherited.
    boolean field;
    boolean textBox;
    boolean note;
    boolean attachment;
    Optional<EquationPart> equationPart = Optional.empty();

    RtfGroup child() {
        RtfGroup child = new RtfGroup();
        child.destination = destination;
        child.font = font;
        child.fallbackLength = fallbackLength;
        child.dropCap = dropCap;
        child.deleted = deleted;
        child.equation = equation;
        child.hidden = hidden;
        child.struck = struck;
        child.script = script;
        child.offset = offset;
        return child;
    }

    /** Applies a control word if it is one that formats text. RTF repeats a style's formatting wherever it is used. */
    void apply(Command command, int parameter, boolean hasParameter) {
        boolean on = !hasParameter || parameter != 0;
        switch (command) {
            case f -> font = parameter;
            case uc -> fallbackLength = Math.max(0, parameter);
            case v -> hidden = on;
            case deleted, mvf -> deleted = on;
            case strike, striked -> struck = on;
            case supercmd -> script = on ? Position.SUPERSCRIPT : Position.BASELINE;
            case sub -> script = on ? Position.SUBSCRIPT : Position.BASELINE;
            case nosupersub -> script = Position.BASELINE;
            case up -> offset = hasParameter ? parameter : DEFAULT_OFFSET;
            case dn -> offset = hasParameter ? -parameter : -DEFAULT_OFFSET;
            case dropcapliN, dropcaptN -> dropCap = on;
            case pard -> dropCap = false;
            case plain -> resetCharacters();
            default -> {}
        }
    }

    /** Begins a note, which does not have the format of its mark. */
    void beginNote() {
        note = true;
        dropCap = false;
        struck = false;
        script = Position.BASELINE;
        offset = 0;
    }

    boolean isVisible() {
        return destination == Destination.BODY && !hidden && !deleted;
    }

    RunFormat format() {
        // A drop cap is moved down only to fit its frame.
        return new RunFormat(script == Position.BASELINE && !dropCap ? Position.ofOffset(offset) : script, struck);
    }

    private void resetCharacters() {
        font = RtfFonts.DEFAULT_FONT;
        deleted = false;
        hidden = false;
        struck = false;
        script = Position.BASELINE;
        offset = 0;
    }
}
