package org.parasift.classify.internal.text;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression with keywords, one of which is part of every match. It is tried only on text that has a keyword,
 * which is much quicker to search for, and is compiled on first use. Thread-safe.
 */
public final class GuardedPattern {
    private final String regex;
    private final boolean ignoresCase;
    private final String[] keywords;
    private volatile @Nullable Pattern compiled;

    /** Creates a pattern. If it starts with {@code (?i)}, the keywords must be in lower case. */
    public GuardedPattern(String regex, List<String> keywords) {
        this.regex = regex;
        this.ignoresCase = regex.startsWith("(?i)");
        this.keywords = keywords.toArray(String[]::new);
    }

    /** Returns whether the whole text matches. */
    public boolean matches(String text) {
        return hasKeyword(text) && matcher(text).matches();
    }

    /** Returns whether any part of the text matches. */
    public boolean isFoundIn(String text) {
        return hasKeyword(text) && matcher(text).find();
    }

    private boolean hasKeyword(String text) {
        String searched = ignoresCase ? text.toLowerCase(Locale.ROOT) : text;
        for (String keyword : keywords) {
            if (searched.contains(keyword)) {
                return true;
            }
        }
        return false;
    }

    private Matcher matcher(String text) {
        Pattern pattern = compiled;
        if (pattern == null) {
            pattern = Pattern.compile(regex);
            compiled = pattern;
        }
        return pattern.matcher(text);
    }
}
