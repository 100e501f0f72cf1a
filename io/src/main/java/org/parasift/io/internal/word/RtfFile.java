package org.parasift.io.internal.word;

import com.rtfparserkit.parser.RtfListenerAdaptor;
import com.rtfparserkit.parser.raw.RawRtfParser;
import com.rtfparserkit.rtf.Command;
import com.rtfparserkit.rtf.CommandType;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.parasift.io.internal.binary.RowSource;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.word.RtfGroup.Destination;

/*
 * RTF Parser Kit's raw parser supplies the groups, control words and bytes. Its standard parser, which also decodes
 * them, is not used: it takes quadratic time for text in Unicode escapes, mixes up Windows and IBM code pages, and
 * does not report groups that are to be ignored if their control word is unknown.
 */

/** Reads the paragraphs of an RTF file (RTF 1.9.1), with the same result as for the document saved as a Word file. */
final class RtfFile extends RtfListenerAdaptor {
    private static final String KIND = "RTF file";

    /** The name and value of the shape property that makes a shape a line. */
    private static final String LINE_SHAPE = "shapeType20";

    /** The byte that TextEdit writes after an attachment, in any code page. */
    private static final byte ATTACHMENT_PLACEHOLDER = (byte) 0xAC;

    private static final int MAX_DEPTH = 10_000;
    private static final int MAX_CAPTURED_LENGTH = 256;

    private final RtfSource source;
    private final WordText body;
    private final long largestRecord;
    private final Consumer<String> warnings;
    private final RtfFonts fonts = new RtfFonts();
    private final Deque<RtfGroup> parents = new ArrayDeque<>();

    /** Bytes that are not decoded yet. The second byte of a character may be an escaped brace or backslash. */
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /** The start of the current bookmark name, field instruction or shape property. */
    private final StringBuilder captured = new StringBuilder();

    /** The body, or the note that is being read. */
    private WordText text;

    private RtfGroup group = new RtfGroup();
    private boolean atGroupStart;

    /** Whether the group began with {@code \*}, so that it is ignored unless its control word is understood. */
    private boolean optional;

    private int fallbackLeft;
    private boolean afterAttachment;

    /** The instruction of the current field, until its result shows some text. */
    private String instruction = "";

    private RtfFile(InputStream in, long largestRecord, Consumer<String> warnings) {
        this.source = new RtfSource(in, largestRecord, this::ignoresText, this::skipAttachment);
        this.body = new WordText(largestRecord, warnings);
        this.text = body;
        this.largestRecord = largestRecord;
        this.warnings = warnings;
    }

    /** Reads a file. Throws {@link IOException} if it is damaged or its text exceeds the limit. */
    static List<WordParagraph> read(InputStream in, long largestRecord, Consumer<String> warnings) throws IOException {
        return new RtfFile(in, largestRecord, warnings).parse();
    }

    private List<WordParagraph> parse() throws IOException {
        try {
            new RawRtfParser().parse(source, this);
            return body.finish();
        } catch (EOFException e) {
            throw new ProblemException(
                    Problem.of("a truncated " + KIND).because("it ends in line " + source.line()), e);
        } catch (RuntimeException e) {
            throw RowSource.damaged(KIND, "line " + source.line() + ": ", e);
        }
    }

    @Override
    public void processGroupStart() {
        if (parents.size() == MAX_DEPTH) {
            throw new IllegalStateException("groups nested more than " + MAX_DEPTH + " deep");
        }
        unchecked(this::decodeBytes);
        ignoreIfOptional();
        parents.push(group);
        group = group.child();
        atGroupStart = true;
        fallbackLeft = 0;
    }

    @Override
    public void processGroupEnd() {
        unchecked(this::endGroup);
    }

    @Override
    public void processCharacterBytes(byte[] data) {
        source.release();
        if (data.length > 0) {
            unchecked(() -> addBytes(data));
        }
    }

    @Override
    public void processCommand(Command command, int parameter, boolean hasParameter, boolean ignored) {
        unchecked(() -> execute(command, parameter, hasParameter));
    }

    @Override
    public void processDocumentEnd() {
        unchecked(this::decodeBytes);
    }

    private boolean ignoresText() {
        return optional || group.destination == Destination.IGNORED || group.destination == Destination.CONTAINER;
    }

    private void skipAttachment() {
        group.destination = Destination.IGNORED;
        group.attachment = true;
    }

    private void ignoreIfOptional() {
        if (optional) {
            group.destination = Destination.IGNORED;
            optional = false;
        }
    }

    private void addBytes(byte[] data) throws IOException {
        ignoreIfOptional();
        atGroupStart = false;
        int skipped = Math.min(fallbackLeft, data.length);
        fallbackLeft -= skipped;
        if (afterAttachment && data[0] == ATTACHMENT_PLACEHOLDER) {
            skipped = Math.max(skipped, 1);
        }
        afterAttachment = false;
        if (!ignoresText()) {
            bytes.write(data, skipped, data.length - skipped);
        }
        if (bytes.size() > largestRecord) {
            throw WordText.tooLarge(largestRecord);
        }
    }

    private void execute(Command command, int parameter, boolean hasParameter) throws IOException {
        if (command == Command.backslash || command == Command.opencurly || command == Command.closecurly) {
            addBytes(command.getCommandName().getBytes(StandardCharsets.US_ASCII));
            return;
        }
        decodeBytes();
        boolean first = atGroupStart;
        atGroupStart = false;
        if (group.destination == Destination.IGNORED) {
            return;
        }
        if (command == Command.optionalcommand) {
            optional = first;
        } else if (command.getCommandType() == CommandType.Destination) {
            optional = false;
            enter(command);
        } else if (optional) {
            ignoreIfOptional();
        } else if (command == Command.u) {
            addText(String.valueOf((char) parameter));
            fallbackLeft = group.fallbackLength;
        } else if (fallbackLeft > 0 && !character(command).isEmpty()) {
            fallbackLeft--;
        } else {
            fallbackLeft = 0; // A writer that omits the fallback must not cost the next paragraph its start.
            group.apply(command, parameter, hasParameter);
            configureFonts(command, parameter);
            addContent(command);
        }
    }

    /** Begins a destination. Those that are not listed hold page headers, comments, pictures, list numbers and so on. */
    private void enter(Command command) throws IOException {
        switch (command) {
            case rtf, fldrslt, object, result, shp, shpgrp, sn, sv, mmath -> {}
            case field -> group.field = true;
            case fonttbl -> group.destination = Destination.FONT_TABLE;
            case bkmkstart -> capture(Destination.BOOKMARK);
            case fldinst -> capture(Destination.FIELD_INSTRUCTION);
            case sp -> capture(Destination.SHAPE_PROPERTY);
            case shpinst, docmd, upr -> group.destination = Destination.CONTAINER;
            case ud -> group.destination = enclosingDestination();
            case shptxt, dptxbxtext -> beginTextBox();
            case objclass -> capture(Destination.OBJECT_CLASS);
            case footnote -> beginNote();
            default -> enterEquationOrIgnore(command);
        }
    }

    private void capture(Destination destination) {
        if (group.destination == Destination.BODY || group.destination == Destination.CONTAINER) {
            captured.setLength(0);
            group.destination = destination;
        } else if (group.destination != destination) {
            group.destination = Destination.IGNORED;
        }
    }

    /** Returns the destination around the pair of a text's versions with and without Unicode. */
    private Destination enclosingDestination() {
        return parents.stream()
                .limit(2)
                .map(parent -> parent.destination)
                .filter(destination -> destination != Destination.CONTAINER)
                .findFirst()
                .orElse(Destination.IGNORED);
    }

    private void beginTextBox() {
        if (!group.textBox) {
            group.textBox = true;
            group.destination = Destination.BODY;
            text.beginTextBox();
        }
    }

    /** Begins a footnote or an endnote. A note inside another one, which Word does not allow, is a part of it. */
    private void beginNote() {
        if (!group.isVisible()) {
            group.destination = Destination.IGNORED;
        } else if (text == body) {
            group.beginNote();
            text = body.beginNote();
        }
    }

    /** The control words of equations are the names of their elements in a Word file, after an {@code m}. */
    private void enterEquationOrIgnore(Command command) throws IOException {
        String name = command.getCommandName();
        boolean content = name.startsWith("m") && !name.endsWith("Pr") && command != Command.mmathPict;
        group.equation |= command == Command.moMath || command == Command.moMathPara;
        if (!group.equation || !content) {
            // The body itself is never given up, whatever stray control word it has.
            group.destination = parents.size() > 1 ? Destination.IGNORED : group.destination;
        } else if (group.isVisible() && group.equationPart.isEmpty()) {
            group.equationPart = EquationPart.named(name.substring(1));
            if (group.equationPart.isPresent()) {
                text.beginEquationPart(group.equationPart.get());
            }
        }
    }

    private void configureFonts(Command command, int parameter) throws IOException {
        switch (command) {
            case ansicpg -> fonts.setDocumentCodePage(parameter < 0 ? parameter & 0xFFFF : parameter);
            case mac -> fonts.setDocumentCodePage(10000);
            case pc -> fonts.setDocumentCodePage(437);
            case pca -> fonts.setDocumentCodePage(850);
            case deff -> fonts.setDefaultFont(parameter);
            case fcharset -> fonts.setCharacterSet(group.font, parameter);
            case cpg -> fonts.setCodePage(group.font, parameter);
            case f -> {
                if (group.destination == Destination.FONT_TABLE) {
                    text.reserve(WordText.OVERHEAD_BYTES * 4);
                    fonts.define(parameter);
                }
            }
            default -> {}
        }
    }

    private void addContent(Command command) throws IOException {
        if (command == Command.dpline) {
            text.addRule();
        } else if (group.destination == Destination.BODY) {
            switch (command) {
                case par -> {
                    if (!group.deleted && !group.dropCap) {
                        text.endParagraph();
                    }
                }
                case cell, nestcell -> text.endParagraph();
                case sect, row, nestrow -> text.endOpenParagraph();
                default -> {
                    if (group.isVisible()) {
                        text.append(character(command), group.format());
                    }
                }
            }
        }
    }

    /** Returns the character that a control word stands for, or an empty string. */
    private static String character(Command command) {
        return switch (command) {
            case line, page, column -> "\n";
            case tab -> "\t";
            case emdash -> "—";
            case endash -> "–";
            case emspace -> "\u2003";
            case enspace -> "\u2002";
            case qmspace -> "\u2005";
            case nonbreakingspace -> "\u00A0";
            case nonbreakinghyphen -> "-";
            case bullet -> "•";
            case lquote -> "‘";
            case rquote -> "’";
            case ldblquote -> "“";
            case rdblquote -> "”";
            case zwnj -> "\u200C";
            case zwj -> "\u200D";
            case ltrmark -> "\u200E";
            case rtlmark -> "\u200F";
            default -> "";
        };
    }

    private void decodeBytes() throws IOException {
        if (bytes.size() == 0) {
            return;
        }
        byte[] data = bytes.toByteArray();
        bytes.reset();
        if (!group.isVisible() || fonts.symbolFont(group.font).isPresent()) {
            addText(new String(data, StandardCharsets.ISO_8859_1));
            return;
        }
        String decoded = fonts.decode(data, group.font);
        if (decoded.indexOf('\uFFFD') >= 0) {
            warnings.accept("bytes that are invalid in their code page were replaced with U+FFFD");
        }
        addText(decoded);
    }

    private void addText(String characters) throws IOException {
        if (group.isVisible()) {
            // Files are often padded with NUL.
            text.append(characters.replace("\0", ""), fonts.symbolFont(group.font), group.format());
            instruction = "";
        } else if (group.destination == Destination.FONT_TABLE) {
            fonts.appendToName(group.font, shorten(characters));
        } else if (group.destination != Destination.BODY && !ignoresText() && captured.length() < MAX_CAPTURED_LENGTH) {
            captured.append(shorten(characters));
        }
    }

    private static String shorten(String characters) {
        return characters.substring(0, Math.min(characters.length(), MAX_CAPTURED_LENGTH));
    }

    private void endGroup() throws IOException {
        decodeBytes();
        RtfGroup ended = group;
        group = parents.pop();
        atGroupStart = false;
        optional = false;
        fallbackLeft = 0;
        afterAttachment = ended.attachment;
        if (ended.destination != group.destination) {
            endCapture(ended.destination);
        }
        if (ended.field && ended.isVisible()) {
            text.appendField(instruction, ended.format());
            instruction = "";
        }
        if (ended.equationPart.isPresent()) {
            text.endEquationPart(ended.equationPart.get());
        }
        if (ended.note) {
            body.addNote(body.endNote(text));
            text = body;
        }
        if (ended.textBox) {
            text.endTextBox();
        }
        if (parents.isEmpty()) {
            text.endOpenParagraph();
        }
    }

    private void endCapture(Destination destination) throws IOException {
        switch (destination) {
            case BOOKMARK -> text.addBookmark(captured.toString().strip());
            case FIELD_INSTRUCTION -> instruction = captured.toString();
            case OBJECT_CLASS -> text.skipObject(captured.toString());
            case SHAPE_PROPERTY -> {
                if (captured.toString().replace(" ", "").equals(LINE_SHAPE)) {
                    text.addRule();
                }
            }
            default -> {}
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /** The parser's listener cannot throw checked exceptions. */
    private static void unchecked(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
