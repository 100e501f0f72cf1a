package org.parasift.io.internal.template;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the damage that a spreadsheet does to text when it opens or saves a CSV file in a Windows code page. */
public final class DamagedText {
    private static final List<Charset> SINGLE_BYTE = available(
            "windows-1250 windows-1251 windows-1252 windows-1253 windows-1254 windows-1255 windows-1256 windows-1257"
                    + " windows-1258 x-windows-874");
    private static final List<Charset> DOUBLE_BYTE = available("GBK x-windows-950 windows-31j x-windows-949");

    /** Windows decodes a byte that its code page lacks as a C1 control. U+0085 is a line break. */
    private static final Pattern UNDECODED = Pattern.compile("[\\x80-\\x84\\x86-\\x9F\\uFFFD]");

    /** Matches what correct text decodes to by chance, as the end of {@code CAFÉ!} does with a no-break space. */
    private static final Pattern CHANCE = Pattern.compile("[\\u0240-\\u0258\\u025A-\\u02BA\\u0700-\\u07FF\\p{Cn}]");

    /** Many double-byte characters are valid two-byte UTF-8 sequences. */
    private static final Pattern DOUBLE_BYTE_CHANCE = Pattern.compile("[\\u0080-\\u07FF\\p{Cn}]");

    /** Matches question marks that are followed by a word's letters, or that form a word. */
    private static final Pattern REPLACED = Pattern.compile("\\?[a-zß-ÿ]|(?:^|\\s)\\?\\?");

    private static final Pattern ADDRESS = Pattern.compile("(?<!\\S)[^\\s/=]*+[/=]\\S*+");

    private DamagedText() {}

    private static List<Charset> available(String names) {
        return Stream.of(names.split(" "))
                .filter(Charset::isSupported)
                .map(Charset::forName)
                .toList();
    }

    /** Returns whether a text looks like UTF-8 that was read in a code page, such as {@code cafÃ©}. */
    public static boolean isGarbled(String text) {
        if (text.chars().allMatch(c -> c < 0x80)) {
            return false;
        }
        return UNDECODED.matcher(text).find()
                || SINGLE_BYTE.stream().anyMatch(page -> isUtf8In(page, text, CHANCE))
                || DOUBLE_BYTE.stream().anyMatch(page -> isUtf8In(page, text, DOUBLE_BYTE_CHANCE));
    }

    private static boolean isUtf8In(Charset page, String text, Pattern chance) {
        byte[] bytes = text.getBytes(page);
        String decoded = new String(bytes, StandardCharsets.UTF_8);
        return decoded.indexOf('\uFFFD') < 0
                && new String(bytes, page).equals(text)
                && !chance.matcher(decoded).find();
    }

    /** Returns whether a text looks as if letters that a code page lacks were saved as question marks. */
    public static boolean hasLostLetters(String text) {
        return text.indexOf('?') >= 0
                && REPLACED.matcher(ADDRESS.matcher(text).replaceAll("")).find();
    }
}
