package org.parasift.io.internal.press;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the date in a line such as "March 14, 2013 Thursday, Final Edition", without knowing its language. */
final class PressDate {
    /** One month per line. The runtime's locale data is not used, because it is optional and differs by version. */
    private static final List<List<String>> MONTHS =
            """
            january januari jänner janvier enero gennaio janeiro января январь stycznia ocak
            february februari février fevrier febrero febbraio fevereiro февраля февраль lutego şubat
            march märz maerz mrz mars marts maart mrt marzo março марта marca
            april avril abril aprile апреля апрель kwietnia nisan
            mayo maio mei maggio мая май maja mayıs
            june junio juin giugno junho июня июнь czerwca haziran
            july julio juillet luglio julho июля июль lipca temmuz
            augustus augusti août aout agosto августа sierpnia ağustos
            september septembre septiembre settembre setembro сентября сентябрь września eylül
            october oktober octobre octubre ottobre outubro октября октябрь października ekim
            november novembre noviembre novembro ноября ноябрь kasım
            december dezember décembre decembre desember diciembre dicembre dezembro декабря декабрь grudnia aralık
            """.lines().map(line -> List.of(line.split(" ", -1))).toList();

    private static final String YEAR = "(?<!\\d)(?<year>1[6-9]\\d\\d|2[01]\\d\\d)(?!\\d)";
    private static final String DAY = "(?<day>\\d\\d?)(?!\\d)(?:st|nd|rd|th|er|º)?";
    private static final String MONTH = "(?<month>\\d\\d?)";
    private static final String MONTH_NAME = "(?<!\\p{L})(?<month>\\p{L}{3,12})\\.?";

    /** Excludes the end of a number, and of a range such as "3-9 March". */
    private static final String START = "(?<!\\d)(?<!\\b\\d{1,2}[-–/.])(?<!\\d\\.[-–/])(?<!\\b\\d{1,2} [-–] )";

    private static final List<Pattern> FORMS = Stream.of(
                    YEAR + " ?[-/.年년] ?" + MONTH + " ?[-/.月월] ?" + DAY, // 2031-03-04, 2031年3月4日
                    DAY + "\\.?[ -](?:de )?" + MONTH_NAME + ",?[ -](?:del? )?" + YEAR, // 4. März 2031
                    MONTH_NAME + " " + DAY + " ?,? ?" + YEAR, // March 4, 2031
                    DAY + " " + MONTH + " ?[月월] " + YEAR, // 4 3월 2031
                    DAY + "\\. ?" + MONTH + "\\. ?" + YEAR, // 04.03.2031
                    DAY + "[-/]" + MONTH + "[-/]" + YEAR, // 14/03/2031
                    MONTH + "[-/]" + DAY + "[-/]" + YEAR) // 03/14/2031
            .map(form -> Pattern.compile(START + form))
            .toList();

    private static final Pattern ANY_YEAR = Pattern.compile(YEAR);

    /** A weekday, a day and a month may precede the year. */
    private static final Pattern DATE_LINE = Pattern.compile("[^:：]{0,36}" + YEAR);

    private PressDate() {}

    /** Returns the date in ISO 8601 if the line can be read as exactly one day, which 03/04/2031 cannot. */
    static Optional<String> iso(String line) {
        String plain = Normalizer.normalize(ExportLines.oneLine(line), Normalizer.Form.NFC)
                .toLowerCase(Locale.ROOT);
        Set<LocalDate> readings = new HashSet<>();
        for (Pattern form : FORMS) {
            for (Matcher date = form.matcher(plain); date.find(); ) {
                day(date).ifPresent(readings::add);
            }
        }
        return readings.size() == 1 ? Optional.of(readings.iterator().next().toString()) : Optional.empty();
    }

    static boolean hasYear(String line) {
        return ANY_YEAR.matcher(line).find();
    }

    /** Returns whether a line of a header may be its date, even one that {@link #iso} cannot read. */
    static boolean isDateLine(String line) {
        return DATE_LINE.matcher(line).lookingAt() && !ExportLines.isCopyright(line);
    }

    private static Optional<LocalDate> day(Matcher date) {
        try {
            return Optional.of(LocalDate.of(
                    Integer.parseInt(date.group("year")),
                    month(date.group("month")),
                    Integer.parseInt(date.group("day"))));
        } catch (DateTimeException e) {
            return Optional.empty(); // not a day of the calendar, so another form may apply
        }
    }

    /** Returns the month with this number, name or abbreviation, or 0 unless there is exactly one. */
    private static int month(String word) {
        if (Character.isDigit(word.charAt(0))) {
            return Integer.parseInt(word);
        }
        int[] months = IntStream.rangeClosed(1, MONTHS.size())
                .filter(month -> MONTHS.get(month - 1).stream().anyMatch(name -> name.startsWith(word)))
                .toArray();
        return months.length == 1 ? months[0] : 0;
    }
}
