package org.parasift.io.internal.record;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.io.internal.field.Field;

/** Counts the rows that share their value in one column with an earlier row. A text that was crawled twice counts once. */
final class SharedNames {
    /** A letter of a script that puts spaces between words. */
    private static final String LETTER = "[\\p{L}&&[^\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsThai}]]";

    /** Matches {@code sport} and {@code Wall Street}, but neither {@code a}, {@code doc7} nor a headline. */
    private static final Pattern WORDS = Pattern.compile(LETTER + "{3,}(?:[ /&]+" + LETTER + "+)?|\\p{IsHan}{2,4}");

    /** Two fetches of a page have so many chars from the middle of its text in common. */
    private static final int PASSAGE = 70;

    private record Row(PageIdentity page, String text) {}

    private record Place(String name, int number) {}

    private final Map<String, Row> latest = new HashMap<>();
    private final Set<Place> places = new HashSet<>();
    private final Set<Map.Entry<String, PageIdentity>> pages = new HashSet<>();
    private final boolean isArticleId;
    private final boolean isLabelled;
    private String last = "";
    private boolean beginsUnnamed;

    long rows;
    long unnamed;
    long copies;

    /** The rows with the name of an earlier one. */
    long shared;

    /** Those of them that do not differ from it in URL or title. */
    long agreeing;

    /** Those of them that directly follow it. */
    long adjacent;

    boolean hasOnlyWords = true;

    /** A column in which rows with the same name differ. */
    Optional<String> conflict = Optional.empty();

    /** The first name that is shared. */
    String example = "";

    long exampleLine;

    SharedNames(boolean isArticleId, boolean isLabelled) {
        this.isArticleId = isArticleId;
        this.isLabelled = isLabelled;
    }

    void add(String value, PageIdentity page, DataRecord record) {
        boolean isMissing = NameValues.isMissing(value);
        unnamed += isMissing ? 1 : 0;
        // An id may be given in the first row of each article only, but then the file starts with one.
        if (isMissing && (!isArticleId || rows == 0 || beginsUnnamed)) {
            beginsUnnamed |= rows == 0;
            return;
        }
        boolean isAdjacent = isMissing || value.equals(last);
        last = isMissing ? last : value;
        boolean isWords = WORDS.matcher(last).matches();
        hasOnlyWords &= isWords;
        String text = record.text(Field.TEXT);
        record.value(Field.PARAGRAPH).ifPresent(number -> places.add(new Place(last, ArticleRows.number(number))));
        Row before = latest.put(last, new Row(page, text));
        if (before != null && isCopy(text, before.text)) {
            copies++;
            return;
        }
        rows++;
        boolean isNewPage = pages.add(Map.entry(last, page));
        // Unrelated reviews share the title "Great", but seldom in a row.
        if (before == null || (isWords && !isAdjacent && !isArticleId)) {
            return;
        }
        shared++;
        Optional<String> differing = before.page.conflictWith(page);
        if (differing.isPresent() && isNewPage) {
            conflict = differing;
        } else {
            agreeing++;
            adjacent += isAdjacent && differing.isEmpty() ? 1 : 0;
        }
        if (example.isEmpty() && !isMissing) {
            example = value;
            exampleLine = record.line();
        }
    }

    /** Labelled near-copies count as two texts, so that they do not end up in different folds unnoticed. */
    private boolean isCopy(String text, String earlier) {
        int start = (earlier.length() - PASSAGE) / 2;
        return (start <= 0 || isLabelled)
                ? text.equals(earlier)
                : text.contains(earlier.substring(start, start + PASSAGE));
    }

    /** Returns whether most articles count their rows from 0 or 1, which neither ranks nor row numbers do. */
    boolean areNumbered() {
        long steps = places.stream()
                .filter(place -> places.contains(new Place(place.name, place.number + 1)))
                .count();
        long starts = places.stream()
                .filter(place -> place.number == 0 || place.number == 1)
                .map(Place::name)
                .distinct()
                .count();
        return 2 * agreeing > shared && 2 * steps > agreeing && 2 * starts > latest.size();
    }

    int names() {
        return latest.size();
    }

    /** Returns whether a count is that of several rows, and of at least half. */
    boolean isMost(long count) {
        return count > 1 && 2 * count >= rows;
    }
}
