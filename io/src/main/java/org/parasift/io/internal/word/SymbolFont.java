package org.parasift.io.internal.word;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A font that shows other characters than its codes mean in Unicode: in Symbol, {@code m} is μ. Word stores the codes
 * either as they are or in the private use area, from U+F000 on.
 */
enum SymbolFont {
    SYMBOL,
    WINGDINGS,
    /** A font of pictures whose meanings are not known. */
    OTHER;

    static final char UNKNOWN = '\uFFFD';

    private static final int PRIVATE_USE = 0xF000;

    /** The Adobe Symbol encoding from 0x20 to 0x7E, in rows of 32. */
    private static final String SYMBOL_LOW =
            " !∀#∃%&∋()∗+,−./0123456789:;<=>?" + "≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_" + "‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼";

    /** The same from 0xA0 to 0xFE. */
    private static final String SYMBOL_HIGH = "€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵"
            + "ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓"
            + "◊⟨®©™∑⎛⎜⎝⎡⎢⎣⎧⎨⎩⎪\uFFFD⟩∫⌠⎮⌡⎞⎟⎠⎤⎥⎦⎫⎬⎭";

    /** The faces, bullets, arrows and check marks that Word inserts by itself, by their first code. */
    private static final Map<Integer, String> WINGDINGS_RANGES = Map.of(
            0x4A, "☺",
            0x4C, "☹",
            0x6C, "●❍■□",
            0x75, "◆❖",
            0x80, "⓪①②③④⑤⑥⑦⑧⑨⑩⓿❶❷❸❹❺❻❼❽❾❿",
            0x9F, "•",
            0xA7, "▪◻",
            0xD8, "➢",
            0xDF, "←→↑↓↖↗↙↘←→↑↓",
            0xFB, "✗✓☒☑");

    /** Returns the symbol font with this name, or empty for a font of ordinary text. */
    static Optional<SymbolFont> named(String name) {
        return switch (name.strip().toLowerCase(Locale.ROOT)) {
            case "symbol", "symbolmt", "symbol mt" -> Optional.of(SYMBOL);
            case "wingdings" -> Optional.of(WINGDINGS);
            case "wingdings 2", "wingdings 3", "webdings", "mt extra" -> Optional.of(OTHER);
            default -> Optional.empty();
        };
    }

    /** Returns whether a character is a symbol's code in the private use area. */
    static boolean isPrivateCode(int code) {
        return code >= PRIVATE_USE && code <= PRIVATE_USE + 0xFF;
    }

    /** Returns the text that this font shows, with {@link #UNKNOWN} for each symbol that is not known. */
    String decode(String codes) {
        char[] chars = codes.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            int code = isPrivateCode(chars[i]) ? chars[i] - PRIVATE_USE : chars[i];
            boolean ordinary = code <= ' ' || code > 0xFF || chars[i] == '\u00A0';
            chars[i] = ordinary ? (char) code : symbol(code);
        }
        return new String(chars);
    }

    private char symbol(int code) {
        return switch (this) {
            case SYMBOL -> code < 0xA0 ? at(SYMBOL_LOW, code - ' ') : at(SYMBOL_HIGH, code - 0xA0);
            case WINGDINGS ->
                WINGDINGS_RANGES.entrySet().stream()
                        .map(range -> at(range.getValue(), code - range.getKey()))
                        .filter(symbol -> symbol != UNKNOWN)
                        .findAny()
                        .orElse(UNKNOWN);
            case OTHER -> UNKNOWN;
        };
    }

    private static char at(String symbols, int index) {
        return index >= 0 && index < symbols.length() ? symbols.charAt(index) : UNKNOWN;
    }
}
