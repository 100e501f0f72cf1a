package org.parasift.train.corpus;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes labels that name regions or countries. Among those, {@code NA} is North America or Namibia, not a missing value. */
final class Regions {
    static final String NA = "NA";

    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

    private static final Set<String> REGIONS =
            Set.of(("AFRICA AMER AMERICAS ANZ AP APAC APJ ASEAN ASIA ASIAPACIFIC AUSTRALIA CEE"
                            + " CIS DACH EMEA EU EUNE EUR EUROPE EUW JAPAC LAC LATAM LATINAMERICA MEA MENA MIDDLEEAST OC OCE OCEANIA ROW"
                            + " SEA SOUTHAMERICA UK")
                    .split(" ", -1));

    private Regions() {}

    /** Returns whether most labels in some cells are places. One is not enough, because the other label of {@code NO} may be {@code YES}. */
    static boolean areMostOf(Collection<String> cells) {
        List<String> labels = cells.stream()
                .flatMap(cell -> Stream.of(cell.split(";", -1)))
                .map(String::strip)
                .distinct()
                .toList();
        return 2 * labels.stream().filter(Regions::isPlace).count() > labels.size();
    }

    private static boolean isPlace(String label) {
        return COUNTRIES.contains(label)
                || REGIONS.contains(label.replaceAll("[ _-]", "").toUpperCase(Locale.ROOT));
    }
}
