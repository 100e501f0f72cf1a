package org.parasift.io.internal.word;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/** The font table of an RTF file, which determines the code page of each run. */
final class RtfFonts {
    /** The number that stands for the document's default font. */
    static final int DEFAULT_FONT = -1;

    private static final int WESTERN = 1252;
    private static final int UTF_8 = 65001;
    private static final int MAX_NAME_LENGTH = 64;

    private final Map<Integer, String> names = new HashMap<>();
    private final Map<Integer, Integer> codePages = new HashMap<>();
    private final Map<Integer, Optional<Charset>> charsets = new HashMap<>();
    private int documentCodePage = WESTERN;
    private int defaultFont;

    void setDocumentCodePage(int codePage) {
        documentCodePage = codePage > 0 ? codePage : WESTERN;
    }

    void setDefaultFont(int font) {
        defaultFont = font;
    }

    void define(int font) {
        names.put(font, "");
        codePages.remove(font);
    }

    void appendToName(int font, String text) {
        names.computeIfPresent(font, (number, name) -> name.length() < MAX_NAME_LENGTH ? name + text : name);
    }

    void setCodePage(int font, int codePage) {
        if (codePage > 0 && names.containsKey(font)) {
            codePages.put(font, codePage);
        }
    }

    /** Sets the code page that a value of {@code \fcharset} stands for (RTF 1.9.1, "Font Table"). */
    void setCharacterSet(int font, int characterSet) {
        int codePage = switch (characterSet) {
            case 0 -> documentCodePage == UTF_8 ? UTF_8 : WESTERN;
            case 77 -> 10000;
            case 78, 128 -> 932;
            case 79, 129 -> 949;
            case 80, 134 -> 936;
            case 81, 136 -> 950;
            case 83 -> 10005;
            case 84 -> 10004;
            case 85 -> 10006;
            case 86 -> 10081;
            case 87 -> 10021;
            case 88 -> 10029;
            case 89 -> 10007;
            case 130 -> 1361;
            case 161 -> 1253;
            case 162 -> 1254;
            case 163 -> 1258;
            case 177, 181 -> 1255;
            case 178, 179, 180 -> 1256;
            case 186 -> 1257;
            case 204 -> 1251;
            case 222 -> 874;
            case 238 -> 1250;
            case 254 -> 437;
            case 255 -> 850;
            default -> 0;
        };
        setCodePage(font, codePage);
    }

    Optional<SymbolFont> symbolFont(int font) {
        String name = names.getOrDefault(resolve(font), "");
        int end = name.indexOf(';');
        return SymbolFont.named(end < 0 ? name : name.substring(0, end));
    }

    /** Decodes the bytes of a run. A code page that Java lacks is an error unless they are all ASCII. */
    String decode(byte[] bytes, int font) throws IOException {
        if (IntStream.range(0, bytes.length).allMatch(i -> bytes[i] >= 0)) {
            return new String(bytes, StandardCharsets.US_ASCII);
        }
        int codePage = codePages.getOrDefault(resolve(font), documentCodePage);
        Charset charset = charsets.computeIfAbsent(codePage, RtfFonts::charset)
                .orElseThrow(() -> new ProblemException(
                        Problem.of("RTF in code page " + codePage + ", which this Java runtime lacks")
                                .withRemedy("use one with the module jdk.charsets, or save the file as .docx")));
        return new String(bytes, charset);
    }

    private int resolve(int font) {
        return font == DEFAULT_FONT ? defaultFont : font;
    }

    private static Optional<Charset> charset(int codePage) {
        String name = switch (codePage) {
            case 708 -> "ISO-8859-6";
            case 1361 -> "x-Johab";
            case 10000 -> "x-MacRoman";
            case 10001 -> "windows-932";
            case 10002 -> "windows-950";
            case 10003 -> "windows-949";
            case 10004 -> "x-MacArabic";
            case 10005 -> "x-MacHebrew";
            case 10006 -> "x-MacGreek";
            case 10007 -> "x-MacCyrillic";
            case 10008 -> "windows-936";
            case 10021 -> "x-MacThai";
            case 10029 -> "x-MacCentralEurope";
            case 10081 -> "x-MacTurkish";
            case 20866 -> "KOI8-R";
            case 21866 -> "KOI8-U";
            case 54936 -> "GB18030";
            case UTF_8 -> "UTF-8";
            default -> codePage / 100 == 285 || codePage / 100 == 286 ? "ISO-8859-" + (codePage - 28590) : "";
        };
        // Java's cp932, cp949 and cp950 are IBM's variants, so the Windows names come first.
        return Stream.of(name, "windows-" + codePage, "cp" + codePage)
                .filter(candidate -> !candidate.isEmpty() && Charset.isSupported(candidate))
                .findFirst()
                .map(Charset::forName);
    }
}
