package org.parasift.io.internal.press.article;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the lines of an export from which an article's title was read. */
public final class HeadlineLines {
    /** A field code or label before the headline, such as {@code HD} or {@code HEADLINE:}. */
    private static final Pattern LABEL = Pattern.compile("\\p{Lu}{2,10}+[:\\h|]++");

    /** A layout may join the lines of a title with other punctuation. */
    private static final Pattern IGNORED = Pattern.compile("[^\\p{L}\\p{N}]++");

    private static final int MAX_LINES = 8;

    private HeadlineLines() {}

    /** Returns the first lines that spell a title, without their label. The result is empty if there are none. */
    public static List<ExportLine> find(String title, List<ExportLine> lines) {
        String letters = letters(title);
        for (int first = 0; first < lines.size() && !letters.isEmpty(); first++) {
            List<ExportLine> run = spelling(letters, lines, first);
            if (!run.isEmpty()) {
                return run;
            }
        }
        return List.of();
    }

    private static List<ExportLine> spelling(String letters, List<ExportLine> lines, int first) {
        List<ExportLine> run = new ArrayList<>(lines.subList(first, Math.min(lines.size(), first + MAX_LINES)));
        Matcher label = LABEL.matcher(run.getFirst().text());
        if (!letters.startsWith(letters(run.getFirst().text())) && label.lookingAt()) {
            run.set(0, run.getFirst().from(label.end()));
        }
        return run.subList(0, linesThatSpell(letters, run));
    }

    private static int linesThatSpell(String letters, List<ExportLine> run) {
        int done = 0;
        for (int i = 0; i < run.size(); i++) {
            String own = letters(run.get(i).text());
            if (own.isEmpty() || !letters.startsWith(own, done)) {
                return 0;
            }
            done += own.length();
            if (done == letters.length()) {
                return i + 1;
            }
        }
        return 0;
    }

    /** Returns the letters and digits of a text. */
    public static String letters(String text) {
        return IGNORED.matcher(text).replaceAll("");
    }
}
