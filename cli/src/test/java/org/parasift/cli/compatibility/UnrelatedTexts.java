package org.parasift.cli.compatibility;

import java.util.LinkedHashMap;
import java.util.Map;

/** Synthetic texts that reach the pass for unrelated paragraphs and each of its safeguards. */
final class UnrelatedTexts {
    private static final String HEADLINE = "India and China agree to pull back troops from their border";

    private static final String OPENING = """
            India and China agreed on Monday to withdraw troops from their disputed border in the Himalayas.
            The foreign ministers said that military commanders would meet again in June to verify the withdrawal.
            """;

    private static final String ENDING = """
            Both governments have deployed thousands of soldiers along the frontier since the clashes of 2020.
            Diplomats in Delhi and Beijing expect the agreement to be signed at a summit later this year.
            """;

    private static final String ADVERTISEMENT =
            "Our online casino pays the biggest jackpots, and new players get 100 free spins with their first deposit.";

    private static final String GOSSIP =
            "The reality star flaunted her engagement ring in a glamorous selfie with her new boyfriend on the red carpet.";

    private static final String FRENCH = """
            Les ministres des affaires étrangères se sont réunis mardi à Genève pour relancer les négociations sur la frontière.
            Aucun accord ne devrait être signé avant la semaine prochaine, selon plusieurs diplomates présents sur place.
            Notre casino en ligne offre les plus gros jackpots, et les nouveaux joueurs reçoivent 100 tours gratuits.
            Les deux gouvernements ont déployé des milliers de soldats le long de la frontière depuis le printemps.
            """;

    /** A story that is soft news itself, with an advertisement. */
    static final String SOFT_STORY = String.join(
            "\n",
            "Reality star shows off her engagement ring",
            GOSSIP,
            "The couple met on a dating show last summer, and plan a wedding with their celebrity friends.",
            ADVERTISEMENT,
            "The actress wore a silver gown, and told her fans that she had never been happier.");

    private UnrelatedTexts() {}

    /** Returns plain and Markdown texts by name. */
    static Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put("advertisement", storyAround(ADVERTISEMENT));
        texts.put("gossip", storyAround(GOSSIP));
        texts.put("short-gossip", storyAround("The reality star flaunted her engagement ring in a selfie."));
        texts.put("french-advertisement", FRENCH);
        texts.put("single-advertisement", ADVERTISEMENT);
        texts.put("single-gossip", GOSSIP);
        texts.put("single-notice", "Sign up for our newsletter to get the latest news in your inbox.");

        texts.put(
                "unclear",
                storyAround(
                        "Shares in the supermarket chain fell sharply after it reported lower profits for the quarter."));
        texts.put("quotation", storyAround("\"" + GOSSIP + "\""));
        texts.put("introduced", storyAround("The minister then read this message to the delegates:\n" + GOSSIP));
        texts.put("answer", storyAround("What did the ministers discuss after the talks?\n" + ADVERTISEMENT));
        texts.put("heading", storyAround("\n## The reality star and her glamorous engagement ring\n"));
        texts.put("bullet", storyAround("• " + GOSSIP));
        texts.put("section", storyAround("Entertainment\n" + GOSSIP));
        texts.put("transition", storyAround("And finally: " + GOSSIP));
        texts.put("round-up", storyAround(GOSSIP + "\n" + ADVERTISEMENT).replace(HEADLINE, "Morning briefing"));
        texts.put("live-blog", storyAround(GOSSIP).strip().replace("\n", "\n13:05 "));
        return texts;
    }

    /** Returns a page whose story has gossip in the given element. */
    static String page(String element) {
        String gossip = "<" + element + ">" + GOSSIP + "</" + element + ">";
        return "<html><body><nav><a href=/>Home</a></nav><article><h1>" + HEADLINE + "</h1>" + paragraphs(OPENING)
                + gossip + paragraphs(ENDING) + "</article></body></html>";
    }

    private static String storyAround(String insertion) {
        return HEADLINE + "\n" + OPENING + insertion + "\n" + ENDING;
    }

    private static String paragraphs(String lines) {
        return lines.replaceAll(".+", "<p>$0</p>");
    }
}
