package org.parasift.classify;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Generates a summit's statement of any length. It is all story, changes its topic, and repeats no sentence. */
final class Communique {
    private static final List<String> OPENINGS = split("""
            We agreed to|Our governments intend to|The members have undertaken to|We instruct our ministers to|\
            The alliance will continue to|We urge all states in the region to|Both sides promised to|\
            The presidency was asked to|We consider it urgent to|Our negotiators will seek to""");

    private static final List<List<String>> TOPICS = List.of(split("""
                    monitor the ceasefire along the river|withdraw heavy weapons from the frontier|\
                    exchange all prisoners of war|clear the mines around the ports|extend the arms embargo|\
                    reopen the embassies in both capitals|freeze the assets of the militia's commanders"""), split("""
                    lower the tariffs on steel|shorten the customs checks at the border|secure the supply of rare metals|\
                    restructure the debts of the poorest countries|screen foreign investment in harbours|\
                    settle the dispute over fishing quotas|publish the subsidies paid to shipyards"""), split("""
                    shelter the refugees in the northern camps|deliver grain to the besieged towns|\
                    vaccinate the children in the war zone|rebuild the hospitals that were shelled|\
                    reunite the families of the displaced|open corridors for aid convoys|restore the water supply"""), split("""
                    train teachers for rural schools|pay grants to visiting students|protect museums from looting|\
                    translate textbooks into minority languages|link the laboratories of our universities|\
                    teach trades to unemployed young people|preserve the archives of the old courts"""));

    private static final List<String> ENDINGS = split("""
            before the end of next year|under the supervision of the United Nations|as international law requires|\
            with the help of neighbouring countries|as soon as the parliaments have approved the treaty|\
            without further conditions|at a cost that the members will share|in line with last year's declaration""");

    private static final List<String> REASONS = split("""
            because the fighting between %s and %s has not ended|as the envoys of %s and %s proposed on Monday|\
            although %s still accuses %s of breaking the truce|since the talks in %s and %s have stalled|\
            after the governments of %s and %s dropped their objections|while %s keeps its troops on the border with %s|\
            provided that %s lifts its sanctions against %s|now that %s and %s have resumed diplomatic relations""");

    private static final List<String> SYLLABLES = split("Kar|Bel|Tor|Mal|Sar|Dun|Vel|Ost|Nor|Gal|Ham|Rus");

    private static final List<String> SUFFIXES = split("avia|ania|istan|ova|land|esia|mark|ador");

    private Communique() {}

    /** Returns paragraphs of two to five sentences, with at least {@code length} characters in all. */
    static List<String> paragraphs(int length, long seed) {
        Random random = new Random(seed);
        Set<String> used = new HashSet<>();
        List<String> paragraphs = new ArrayList<>();
        for (int written = 0; written < length; ) {
            List<String> actions = TOPICS.get((int) ((long) written * TOPICS.size() / length));
            List<String> sentences = new ArrayList<>();
            for (int count = 2 + random.nextInt(4); sentences.size() < count; ) {
                String sentence = any(OPENINGS, random) + " " + any(actions, random) + " " + any(ENDINGS, random) + ", "
                        + any(REASONS, random).formatted(place(random), place(random));
                if (used.add(sentence)) {
                    sentences.add(sentence + ".");
                }
            }
            paragraphs.add(String.join(" ", sentences));
            written += paragraphs.getLast().length();
        }
        return paragraphs;
    }

    private static String place(Random random) {
        return any(SYLLABLES, random) + any(SUFFIXES, random);
    }

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> split(String choices) {
        return List.of(choices.split("\\|", -1));
    }
}
