package org.parasift.classify.internal.text.lines;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.internal.MarkdownText;
import org.parasift.token.Tokenizer;

/** Detects the {@link LineForm} of each line in an article, using neighbouring lines where required. */
public final class LineForms {
    /** Fields that only exports of press databases have. */
    private static final Pattern EXPORT =
            Pattern.compile("(?i)(length: [\\d,.]+ words|load-date: .+|publication-type: .+)");

    private static final Set<String> FIELDS = Set.of(
            "byline",
            "city",
            "company",
            "country",
            "dateline",
            "document-type",
            "geographic",
            "graphic",
            "industry",
            "journal-code",
            "language",
            "length",
            "load-date",
            "organization",
            "person",
            "publication-type",
            "section",
            "state",
            "subject",
            "ticker");

    private static final int LONGEST_FIELD = 16;

    private static final int LONGEST_DATE = 30;
    private static final Pattern ONLY_DATE =
            Pattern.compile("(?i)((mon|tues|wednes|thurs|fri|satur|sun)day,? )?(\\d{1,2} )?"
                    + "(jan|feb|mar|apr|may|june?|july?|aug|sep|oct|nov|dec)[a-z]*\\.?( \\d{1,2})?(,? \\d{4})?:?");

    private static final int DATES = 3;

    /** The maximum number of lines in a Markdown link. */
    private static final int LONGEST_LINK = 9;

    private static final int LINES_BELOW_RELATED = 8;

    /** A biography is in one of this many last lines, and not in as many first ones. */
    private static final int END = 7;

    private static final int BEGINNING = 4;

    private final String[] lines;

    private final Map<Integer, LineForm> forms = new HashMap<>();

    private LineForms(String[] texts, boolean normalized) {
        lines = texts.clone();
        for (int p = 0; !normalized && p < lines.length; p++) {
            char[] chars = lines[p].toCharArray();
            int length = Tokenizer.normalize(chars, 0, chars.length);
            lines[p] = new String(chars, 0, length);
        }
    }

    /** Returns the forms of an article's paragraphs, by index; {@code plain} is the article without Markdown syntax. */
    public static Map<Integer, LineForm> of(Article article, Article plain) {
        return of(article, TextLines.texts(plain), false);
    }

    /** Does the same for the plain text of each paragraph, and skips normalization if it is known not to need it. */
    static Map<Integer, LineForm> of(Article article, String[] plain, boolean normalized) {
        LineForms found = new LineForms(plain, normalized);
        found.addLines();
        String text = article.text();
        if (text.contains("](") || text.contains("# ")) {
            found.addMarkdown(article);
        }
        found.addFields();
        found.addDates();
        return found.forms;
    }

    /** Returns the forms of normalized texts, given those that their Markdown syntax shows. */
    static Map<Integer, LineForm> of(String[] plain, Map<Integer, LineForm> markdown) {
        LineForms found = new LineForms(plain, true);
        found.addLines();
        return found.with(markdown);
    }

    /** Does the same without matching each line, which cannot change the form of a text with Markdown syntax. */
    static Map<Integer, LineForm> ofMarkdown(String[] plain, Map<Integer, LineForm> markdown) {
        return new LineForms(plain, true).with(markdown);
    }

    private Map<Integer, LineForm> with(Map<Integer, LineForm> markdown) {
        forms.putAll(markdown);
        addFields();
        addDates();
        return forms;
    }

    private void addLines() {
        boolean afterProse = false; // before any prose a line may be the headline of the story
        int below = 0;
        for (int p = 0; p < lines.length; p++) {
            String line = lines[p];
            if (line.isEmpty()) {
                continue; // marks that nobody sees, or an empty text
            }
            LineForm form = LinePatterns.of(line);
            boolean isListed = below > 0 && form != LineForm.RELATED && LinePatterns.isShort(line);
            below = form == LineForm.RELATED ? LINES_BELOW_RELATED : isListed ? below - 1 : 0;
            if (isListed) {
                form = LineForm.BELOW_RELATED;
            } else if (form == LineForm.POINTER && !afterProse) {
                form = null;
            } else if (form == null && p >= BEGINNING && p >= lines.length - END && LinePatterns.isAuthor(line)) {
                form = LineForm.AUTHOR;
            } else if (form == null && isBetweenProse(p) && LinePatterns.isInCapitals(line)) {
                form = LineForm.SUBHEADING;
            }
            if (form != null) {
                forms.put(p, form);
            }
            afterProse = afterProse || LinePatterns.isProse(line);
        }
    }

    private boolean isBetweenProse(int p) {
        return p > 0
                && p + 1 < lines.length
                && lines[p].length() <= LinePatterns.LONGEST_SUBHEADING
                && LinePatterns.isProse(lines[p - 1])
                && LinePatterns.isProse(lines[p + 1]);
    }

    private void addMarkdown(Article marked) {
        boolean headline = false;
        int open = -1; // the line in which a link begins that is not closed there
        for (Paragraph paragraph : marked.paragraphs()) {
            int p = paragraph.index();
            String line = marked.text(paragraph);
            if (open >= 0 && p - open < LONGEST_LINK && line.indexOf("](") >= 0 && line.indexOf('[') < 0) {
                for (int inside = open; inside <= p; inside++) {
                    forms.put(inside, LineForm.LINKS);
                }
            } else if (MarkdownText.isLinks(line)) {
                forms.put(p, LineForm.LINKS);
            } else if (!headline && MarkdownText.isMainHeading(line)) {
                headline = true;
                forms.put(p, LineForm.HEADLINE);
            }
            if (line.indexOf('[') >= 0 || line.indexOf("](") >= 0) {
                open = line.lastIndexOf('[') > line.lastIndexOf(']') ? p : -1;
            }
        }
    }

    private void addFields() {
        List<Integer> fields = new ArrayList<>();
        boolean isExport = false;
        for (int p = 0; p < lines.length; p++) {
            int colon = lines[p].indexOf(':');
            if (colon > 0
                    && colon <= LONGEST_FIELD
                    && FIELDS.contains(lines[p].substring(0, colon).toLowerCase(Locale.ROOT))) {
                fields.add(p);
                isExport |= EXPORT.matcher(lines[p]).matches();
            }
        }
        if (isExport) {
            fields.forEach(p -> forms.put(p, LineForm.FIELD));
        }
    }

    /** Detects timelines, in which dates alternate with prose rather than with headlines. */
    private void addDates() {
        List<Integer> dates = new ArrayList<>();
        for (int p = 0; p + 1 < lines.length; p++) {
            if (lines[p].length() <= LONGEST_DATE
                    && ONLY_DATE.matcher(lines[p]).matches()
                    && LinePatterns.isSentence(lines[p + 1])
                    && (dates.isEmpty() || LinePatterns.isSentence(lines[p - 1]))) {
                dates.add(p);
            }
        }
        if (dates.size() >= DATES) {
            // a date in a link belongs to a list of links
            dates.forEach(p -> forms.merge(p, LineForm.DATE, (old, date) -> old == LineForm.LINKS ? old : date));
        }
    }
}
