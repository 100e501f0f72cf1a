package org.parasift.io.internal.press.article;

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
public final class PressDate {
    /** One month per line. The runtime's locale data is not used, because it is optional and differs by version. */
    private static final List<List<String>> MONTHS = months("""
            january januari jänner janvier enero gennaio janeiro января январь ocak
            february februari février fevrier febrero febbraio fevereiro февраля февраль şubat
            march märz maerz mrz mars marts maart mrt marzo março марта
            april avril abril aprile апреля апрель nisan
            mayo maio mei maggio мая май mayıs
            june junio juin giugno junho июня июнь haziran
            july julio juillet luglio julho июля июль temmuz
            augustus augusti août aout agosto августа ağustos
            september septembre septiembre settembre setembro сентября сентябрь eylül
            october oktober octobre octubre ottobre outubro октября октябрь ekim
            november novembre noviembre novembro ноября ноябрь kasım
            december dezember décembre decembre desember diciembre dicembre dezembro декабря декабрь aralık
            """);

    /*
     * Slavic languages give the same names to different months: "lip" is July in Polish and June in Croatian, and
     * "listopada" November and October. The dots tell them apart: "4 lip 2031" is Polish and "4. lip 2031." is not.
     */
    private static final List<String> POLISH =
            words("stycznia lutego marca kwietnia maja czerwca lipca sierpnia września października listopada grudnia");

    private static final List<String> CROATIAN =
            words("siječnja veljače ožujka travnja svibnja lipnja srpnja kolovoza rujna listopada studenoga prosinca");

    private static final List<String> CZECH =
            words("ledna února března dubna května června července srpna září října listopadu prosince");

    private static final String YEAR = "(?<!\\d)(?<year>1[6-9]\\d\\d|2[01]\\d\\d)(?!\\d)";
    private static final String DAY = "(?<day>\\d\\d?)(?!\\d)(?:st|nd|rd|th|er|º)?";
    private static final String MONTH = "(?<month>\\d\\d?)";
    private static final String MONTH_NAME = "(?<!\\p{L})(?<month>\\p{L}{3,12})\\.?";

    /** Excludes the end of a number, and of a range such as "3-9 March". */
    private static final String START =
            "(?<!\\d)(?<!(?U:\\b)\\d{1,2}[-–/.])(?<!\\d\\.[-–/])(?<!(?U:\\b)\\d{1,2} [-–] )";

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
    public static Optional<String> iso(String line) {
        String plain = Normalizer.normalize(ExportLines.oneLine(line), Normalizer.Form.NFC)
                .toLowerCase(Locale.ROOT);
        Set<LocalDate> readings = new HashSet<>();
        for (Pattern form : FORMS) {
            for (Matcher date = form.matcher(plain); date.find(); ) {
                day(date, slavicLanguages(plain, date)).ifPresent(readings::add);
            }
        }
        return readings.size() == 1 ? Optional.of(readings.iterator().next().toString()) : Optional.empty();
    }

    public static boolean hasYear(String line) {
        return ANY_YEAR.matcher(line).find();
    }

    /** Returns whether a line of a header may be its date, even one that {@link #iso} cannot read. */
    public static boolean isDateLine(String line) {
        return DATE_LINE.matcher(line).lookingAt() && !ExportLines.isCopyright(line);
    }

    private static List<List<String>> slavicLanguages(String line, Matcher date) {
        if (!line.startsWith(".", date.end("day"))) {
            return List.of(POLISH);
        }
        return line.startsWith(".", date.end("year")) ? List.of(CROATIAN, CZECH) : List.of(POLISH, CROATIAN, CZECH);
    }

    private static Optional<LocalDate> day(Matcher date, List<List<String>> languages) {
        try {
            return Optional.of(LocalDate.of(
                    Integer.parseInt(date.group("year")),
                    month(date.group("month"), languages),
                    Integer.parseInt(date.group("day"))));
        } catch (DateTimeException e) {
            return Optional.empty(); // not a day of the calendar, so another form may apply
        }
    }

    /** Returns the month with this number, name or abbreviation, or 0 unless there is exactly one. */
    private static int month(String word, List<List<String>> languages) {
        if (Character.isDigit(word.charAt(0))) {
            return Integer.parseInt(word);
        }
        int[] months = IntStream.rangeClosed(1, MONTHS.size())
                .filter(month -> Stream.concat(
                                MONTHS.get(month - 1).stream(),
                                languages.stream().map(names -> names.get(month - 1)))
                        .anyMatch(name -> name.startsWith(word)))
                .toArray();
        return months.length == 1 ? months[0] : 0;
    }

    private static List<List<String>> months(String table) {
        return table.lines().map(PressDate::words).toList();
    }

    private static List<String> words(String line) {
        return List.of(line.split(" ", -1));
    }
}
