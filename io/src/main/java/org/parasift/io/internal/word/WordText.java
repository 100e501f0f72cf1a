package org.parasift.io.internal.word;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.text.ParagraphSplitter;

/** Collects the paragraphs of a Word or RTF file from its visible runs, within the size limit of a record. */
final class WordText {
    /** The memory that a paragraph, bookmark or font takes besides its text. */
    static final int OVERHEAD_BYTES = 16;

    private static final Pattern SYMBOL_FIELD = Pattern.compile(
            "(?is)\\s*+SYMBOL\\s++(0x\\p{XDigit}{1,4}|\\d{1,5})(?U:\\b)(?:.*?\\\\f\\s*+(\"[^\"]*+\"|\\S++))?");
    private static final Pattern EQUATION_FIELD = Pattern.compile("(?i)\\s*+(?:EQ\\s|EMBED\\s++Equation)");

    private final long largestRecord;
    private final Consumer<String> warnings;
    private final List<WordParagraph> paragraphs = new ArrayList<>();

    /** The paragraphs that are interrupted by a text box, innermost first. */
    private final Deque<StringBuilder> interrupted = new ArrayDeque<>();

    /** The last characters of the paragraph that share a format. Word splits runs anywhere, even inside a number. */
    private final StringBuilder run = new StringBuilder();

    /** The size at the start of each open part of an equation, innermost first. */
    private final Deque<Long> equationStarts = new ArrayDeque<>();

    private final List<String> bookmarks = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private StringBuilder paragraph = new StringBuilder();
    private RunFormat format = RunFormat.PLAIN;
    private boolean ruled;
    private boolean afterArgument;
    private boolean afterNote;
    private long size;

    WordText(long largestRecord, Consumer<String> warnings) {
        this.largestRecord = largestRecord;
        this.warnings = warnings;
    }

    void append(String text, RunFormat textFormat) throws IOException {
        if (text.isEmpty()) {
            return;
        }
        // The mark of a note was all that separated two numbers: 2019¹300
        boolean joinsNumbers = afterNote && Character.isDigit(text.charAt(0)) && endsWithDigit();
        afterNote = false;
        if (joinsNumbers) {
            append(" ", RunFormat.PLAIN);
        }
        reserve(text.length());
        if (!textFormat.equals(format)) {
            endRun(text.charAt(0));
            format = textFormat;
        }
        run.append(text);
        afterArgument = false;
    }

    /** Appends the characters that a symbol font, if there is one, shows for these codes. */
    void append(String codes, Optional<SymbolFont> font, RunFormat textFormat) throws IOException {
        String text = font.map(symbols -> symbols.decode(codes)).orElse(codes);
        if (font.isPresent() && text.indexOf(SymbolFont.UNKNOWN) >= 0) {
            warnings.accept("an unknown character of a symbol font was replaced with U+FFFD");
        }
        append(text, textFormat);
    }

    /** Appends a character that names its own font. */
    void appendSymbol(int code, String fontName, RunFormat textFormat) throws IOException {
        Optional<SymbolFont> unnamed =
                SymbolFont.isPrivateCode(code) ? Optional.of(SymbolFont.OTHER) : Optional.empty();
        append(Character.toString(code), SymbolFont.named(fontName).or(() -> unnamed), textFormat);
    }

    /** Handles a field without a stored result, whose instruction says what it shows: {@code SYMBOL 176 \f "Symbol"}. */
    void appendField(String instruction, RunFormat textFormat) throws IOException {
        Matcher symbol = SYMBOL_FIELD.matcher(instruction);
        if (symbol.lookingAt()) {
            String code = symbol.group(1);
            String font = symbol.group(2) == null ? "" : symbol.group(2).replace("\"", "");
            appendSymbol(code.matches("\\d+") ? Integer.parseInt(code) : Integer.decode(code), font, textFormat);
        } else if (EQUATION_FIELD.matcher(instruction).lookingAt()) {
            skipEquation();
        }
    }

    void beginEquationPart(EquationPart part) throws IOException {
        append(afterArgument && part.equals(EquationPart.ARGUMENT) ? ", " : part.opening(), RunFormat.PLAIN);
        equationStarts.push(size);
    }

    /** Closes a part, or takes back its opening if it is empty, as the degree of a square root is. */
    void endEquationPart(EquationPart part) throws IOException {
        if (size > equationStarts.pop()) {
            append(part.closing(), RunFormat.PLAIN);
        } else {
            run.setLength(Math.max(0, run.length() - part.opening().length()));
        }
        afterArgument = part.equals(EquationPart.ARGUMENT);
    }

    /** Notes an embedded object of another program, such as {@code Equation.3}. */
    void skipObject(String program) {
        if (program.strip().startsWith("Equation")) {
            skipEquation();
        }
    }

    private void skipEquation() {
        warnings.accept("an equation in an older format was not read");
    }

    void skipEmbeddedDocument() {
        warnings.accept("an embedded document was not read; to include it, save the file in Word");
    }

    /** Returns a collector for a footnote or endnote, which shares the limit. Pass it to {@link #endNote}. */
    WordText beginNote() {
        WordText note = new WordText(largestRecord, warnings);
        note.size = size;
        return note;
    }

    /** Returns the paragraphs of a note. */
    List<String> endNote(WordText note) throws IOException {
        List<String> texts = WordParagraph.texts(note.finish()).toList();
        size = note.size;
        return texts;
    }

    /** Refers to a note from the current paragraph. Like list numbers, the marks of notes are not part of the text. */
    void addNote(List<String> note) {
        notes.addAll(note);
        afterNote = true;
    }

    void skipMissingNote() {
        warnings.accept("a footnote or endnote is missing from the file");
        afterNote = true;
    }

    void addBookmark(String name) throws IOException {
        reserve(OVERHEAD_BYTES + name.length());
        bookmarks.add(name);
    }

    /** Notes that a line is drawn in the current paragraph. */
    void addRule() {
        ruled = true;
    }

    void endParagraph() throws IOException {
        reserve(OVERHEAD_BYTES);
        endRun(' ');
        String text = ParagraphSplitter.trim(paragraph.toString());
        if (text.isEmpty() && !notes.isEmpty()) {
            text = notes.removeFirst();
        }
        paragraphs.add(new WordParagraph(text, bookmarks, ruled, notes));
        notes.clear();
        paragraph.setLength(0);
        bookmarks.clear();
        ruled = false;
    }

    /** Ends the paragraph if it has text, where nothing can continue it. */
    void endOpenParagraph() throws IOException {
        if (!paragraph.isEmpty() || !run.isEmpty() || !notes.isEmpty()) {
            endParagraph();
        }
    }

    /** Interrupts the current paragraph. The paragraphs of the text box come before it. */
    void beginTextBox() {
        endRun(' ');
        interrupted.push(paragraph);
        paragraph = new StringBuilder();
    }

    void endTextBox() throws IOException {
        endOpenParagraph();
        paragraph = interrupted.pop();
    }

    List<WordParagraph> finish() throws IOException {
        endOpenParagraph();
        return paragraphs;
    }

    /** Counts memory toward the limit. */
    void reserve(long bytes) throws IOException {
        size += bytes;
        if (size > largestRecord) {
            throw tooLarge(largestRecord);
        }
    }

    static IOException tooLarge(long largestRecord) {
        return new ProblemException(
                Problem.of("a text of more than " + largestRecord + " bytes").see(Setting.LARGEST_RECORD));
    }

    private boolean endsWithDigit() {
        StringBuilder text = run.isEmpty() ? paragraph : run;
        return !text.isEmpty() && Character.isDigit(text.charAt(text.length() - 1));
    }

    private void endRun(char after) {
        char before = paragraph.isEmpty() ? ' ' : paragraph.charAt(paragraph.length() - 1);
        paragraph.append(format.write(run.toString(), before, after));
        run.setLength(0);
    }
}
