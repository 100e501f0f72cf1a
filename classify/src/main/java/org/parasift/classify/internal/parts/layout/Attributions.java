package org.parasift.classify.internal.parts.layout;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Tells {@code The minister wrote:} before a quotation from {@code Anna says:} before a reader's comment. */
final class Attributions {
    private static final Pattern ATTRIBUTION = Pattern.compile("(?i)(?:\\S+ ){1,3}(?:says|wrote):");

    /** A reader's name does not start with one of these words. */
    private static final Pattern NOT_A_NAME = Pattern.compile(
            "(?i)(?:the|an?|he|she|it|they|one|another|his|her|its|their|this|that|mrs?|ms|dr)(?U:\\b)");

    private static final Pattern NAME = Pattern.compile("\\p{Lu}[\\p{L}-]++");

    private Attributions() {}

    /**
     * Returns the units that introduce a quotation. A name does if no other unit has this form, since comments come in
     * threads, or if the story has mentioned it.
     */
    static BitSet find(List<String> units) {
        BitSet found = new BitSet();
        for (int unit = 0; unit < units.size(); unit++) {
            String text = units.get(unit);
            found.set(unit, text.endsWith(":") && ATTRIBUTION.matcher(text).matches());
        }
        if (found.cardinality() <= 1) {
            return found;
        }
        Set<String> mentioned = new HashSet<>();
        units.subList(0, found.nextSetBit(0)).forEach(text -> mentioned.addAll(names(text)));
        for (int unit = found.nextSetBit(0); unit >= 0; unit = found.nextSetBit(unit + 1)) {
            String text = units.get(unit);
            List<String> names = names(text);
            boolean isMentioned = !names.isEmpty() && mentioned.containsAll(names);
            boolean isBeforeMark = unit + 1 < units.size() && Quotations.startsWithMark(units.get(unit + 1));
            found.set(
                    unit,
                    isMentioned || isBeforeMark || NOT_A_NAME.matcher(text).lookingAt());
        }
        return found;
    }

    private static List<String> names(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).toList();
    }
}
