package org.parasift.io;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.parts.template.TemplateKeys;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.template.DamagedText;

/** Converts between a {@link Template} and a row of a {@link TemplateFile}. */
final class TemplateRow {
    static final List<String> COLUMNS = List.of(
            "site", "line", "articles", "site_articles", "fraction", "decision", "match", "probability", "min_score");

    /** Allows the {@code .0} that pandas adds to a column with blank cells. */
    private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}(?:[.,]0)?");

    private static final Pattern DECIMAL = Pattern.compile("(?:[0-9]+[.,]?[0-9]*|[.,][0-9]+)(?:[eE][-+]?[0-9]+)?");

    private final TableRow row;
    private final List<String> names;
    private final long lineNumber;

    TemplateRow(TableRow row, long lineNumber) {
        this.row = row;
        this.names = row.header().names().stream().map(FieldNames::plain).toList();
        this.lineNumber = lineNumber;
    }

    /** Returns a template's cells, in the order of {@link #COLUMNS}. */
    static Object[] format(Template template) {
        return new Object[] {
            withoutNul(template.site()),
            withoutNul(template.line()),
            template.articles(),
            template.siteArticles(),
            NumberFormats.plain(Math.round(template.fraction() * 1000) / 1000.0),
            template.action().name().toLowerCase(Locale.ROOT),
            template.match().name().toLowerCase(Locale.ROOT),
            NumberFormats.plain(template.probability()),
            NumberFormats.plain(template.minScore())
        };
    }

    /** A table with NUL is refused as binary. */
    private static String withoutNul(String text) {
        return text.replace('\0', ' ');
    }

    /** Returns the row's template, or throws {@link MalformedDataException}. */
    Template parse(TemplateKeys keys) {
        Action action = choice("decision", Action.values(), "drop, keep or auto");
        Match match = cell("match").isBlank() ? Match.WORDS : choice("match", Match.values(), "words, names or prefix");
        int articles = count("articles");
        int siteArticles = count("site_articles");
        if (siteArticles > 0 && articles > siteArticles) {
            throw invalid("articles", "at most site_articles, which is " + siteArticles);
        }
        Template template = new Template(
                cell("site"),
                cell("line"),
                match,
                action,
                siteArticles == 0 ? 0 : articles,
                siteArticles,
                probability("probability", action == Action.DROP ? 1 : 0),
                probability("min_score", 0));
        if (action != Action.AUTO) {
            requireMatchable(template, keys);
        }
        return template;
    }

    /** Returns the reasons why the row's template may not apply as intended. */
    List<String> doubts(Template template) {
        List<String> doubts = new ArrayList<>();
        if (template.action() == Action.AUTO) {
            return doubts;
        }
        if (DamagedText.isGarbled(template.line()) || DamagedText.isGarbled(cell("site"))) {
            doubts.add(
                    "looks like UTF-8 that was opened in another encoding, and matches only text with the same damage"
                            + " (open the original file as UTF-8)");
        } else if (DamagedText.hasLostLetters(template.line()) || DamagedText.hasLostLetters(cell("site"))) {
            doubts.add("seems to have '?' in place of letters, and matches only text with the same damage"
                    + " (save the original file as CSV UTF-8)");
        }
        return doubts;
    }

    private void requireMatchable(Template template, TemplateKeys keys) {
        try {
            TemplateIndex.key(template, keys);
        } catch (IllegalArgumentException e) {
            throw new MalformedDataException(
                    lineNumber,
                    "the line " + quote(template.line()) + " " + TemplateIndex.whyUnmatchable(template.match()));
        }
    }

    private <E extends Enum<E>> E choice(String column, E[] choices, String expected) {
        for (E choice : choices) {
            if (choice.name().equalsIgnoreCase(cell(column).strip())) {
                return choice;
            }
        }
        throw invalid(column, expected);
    }

    private int count(String column) {
        String value = cell(column).strip();
        if (value.isEmpty()) {
            return 0;
        }
        if (!COUNT.matcher(value).matches()) {
            throw invalid(column, "a whole number");
        }
        return (int) number(value);
    }

    private double probability(String column, double ifBlank) {
        String value = cell(column).strip();
        if (value.isEmpty()) {
            return ifBlank;
        }
        if (!DECIMAL.matcher(value).matches() || number(value) > 1) {
            throw invalid(column, "a number from 0 to 1");
        }
        return number(value);
    }

    private static double number(String value) {
        return Double.parseDouble(value.replace(',', '.'));
    }

    /** Returns the value in a column, or an empty string if the table has no such column. */
    private String cell(String column) {
        int index = names.indexOf(FieldNames.plain(column));
        return index < 0 ? "" : row.cell(index);
    }

    private MalformedDataException invalid(String column, String expected) {
        return new MalformedDataException(lineNumber, column + " " + quote(cell(column)), expected);
    }
}
