package org.parasift.builder.language;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.parasift.io.internal.stream.Resources;

/** Maps the language names of SIB-200 to the codes that Parasift reports, and supplies further spellings. Thread-safe. */
public final class LanguageCodes {
    private static final String SKIPPED = "-";

    private final Map<String, String> codes = new HashMap<>();
    private final Map<String, Map<Character, String>> spellings = new HashMap<>();

    /** Reads {@code codes.txt} and {@code spellings.txt}. */
    public LanguageCodes() {
        for (String[] fields : lines("codes.txt")) {
            for (int i = 1; i < fields.length; i++) {
                codes.put(fields[i], fields[0]);
            }
        }
        for (String[] fields : lines("spellings.txt")) {
            Map<Character, String> letters = new HashMap<>();
            for (int i = 1; i < fields.length; i++) {
                letters.put(fields[i].charAt(0), fields[i].substring("x=".length()));
            }
            spellings.put(fields[0], letters);
        }
    }

    private static List<String[]> lines(String resource) {
        return Resources.text(LanguageCodes.class, resource)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", -1))
                .toList();
    }

    /** Returns the code for a name such as {@code deu_Latn} or {@code deu}, or empty if that variety is skipped. */
    public Optional<String> of(String name) {
        String language = name.split("_", -1)[0];
        String code = codes.getOrDefault(name, codes.getOrDefault(language, language));
        return code.equals(SKIPPED) ? Optional.empty() : Optional.of(code);
    }

    /** Returns a text in lower case and in the other spelling of its language, if there is one. */
    Optional<String> respell(String code, String text) {
        Map<Character, String> letters = spellings.get(code);
        if (letters == null) {
            return Optional.empty();
        }
        StringBuilder respelled = new StringBuilder();
        for (char c : text.toLowerCase(Locale.ROOT).toCharArray()) {
            respelled.append(letters.getOrDefault(c, String.valueOf(c)));
        }
        return Optional.of(respelled.toString());
    }
}
