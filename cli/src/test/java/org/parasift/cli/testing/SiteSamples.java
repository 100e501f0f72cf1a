package org.parasift.cli.testing;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.io.internal.record.JsonObject;

/** Synthetic articles that share nothing but a footer, which reads like news. */
public final class SiteSamples {
    public static final String FOOTER =
            "The government said on Monday that the views expressed by our editors are their own.";

    public static final int ARTICLES = 12;

    private static final String[] WHO = words("ministers diplomats rebels senators generals envoys voters judges");
    private static final String[] DID = words("rejected approved debated delayed signed criticized drafted blocked");
    private static final String[] WHICH = words("military nuclear regional secret economic maritime fragile wider");
    private static final String[] WHAT = words("treaty ceasefire embargo alliance budget withdrawal deal mandate");
    private static final String[] WHERE = words("capital border summit parliament embassy port council province");

    private SiteSamples() {}

    private static String[] words(String words) {
        return words.split(" ", -1);
    }

    /** Returns five lines that no other story has. */
    public static String story(int number) {
        Random random = new Random(new Random(number).nextLong());
        return IntStream.range(0, 5)
                .mapToObj(line -> "The " + clause(random) + " after the " + clause(random) + ", officials said.")
                .collect(Collectors.joining("\n"));
    }

    private static String clause(Random random) {
        return String.join(
                " ",
                pick(WHO, random),
                pick(DID, random),
                "the",
                pick(WHICH, random),
                pick(WHAT, random),
                "at the",
                pick(WHERE, random));
    }

    private static String pick(String[] words, Random random) {
        return words[random.nextInt(words.length)];
    }

    public static String article(int number) {
        return story(number) + "\n" + FOOTER;
    }

    /** Returns a JSON line with further members, each followed by a comma. */
    public static String record(int number, String members) {
        return "{\"id\":\"" + number + "\"," + members + "\"text\":" + JsonObject.quote(article(number)) + "}\n";
    }

    /** Returns the articles of {@code news.example}, and one of {@code other.example} with the same footer. */
    public static String jsonl() {
        return IntStream.rangeClosed(0, ARTICLES)
                .mapToObj(i -> record(i, "\"url\":\"" + url(i < ARTICLES ? "news" : "other", i) + "\","))
                .collect(Collectors.joining());
    }

    public static String url(String site, int number) {
        return "https://www." + site + ".example/" + number;
    }

    /** Returns a web page, which declares its URL unless that is empty. */
    public static String page(int number, String url) {
        String link = url.isEmpty() ? "" : "<link rel=canonical href='" + url + "'>";
        return "<!DOCTYPE html><html><head>" + link + "</head><body><article><p>"
                + article(number).replace("\n", "</p><p>") + "</p></article></body></html>";
    }

    /** Returns a template file with one row for the footer. */
    public static String templates(String site, String decision) {
        return "site,line,articles,site_articles,decision\n" + site + "," + FOOTER + ",58,60," + decision + "\n";
    }

    public static long footers(String text) {
        return text.split(FOOTER, -1).length - 1L;
    }
}
