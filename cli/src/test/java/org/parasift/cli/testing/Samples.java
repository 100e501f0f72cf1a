package org.parasift.cli.testing;

import org.parasift.io.internal.record.JsonObject;

/** Synthetic articles whose results with the built-in model are clear. */
public final class Samples {
    public static final String TEASER = "Sign up for our morning newsletter";

    public static final String TALKS = """
            Russia and Ukraine exchanged 200 prisoners of war on Friday after talks in Istanbul, both governments said.
            The swap was mediated by Turkey, whose foreign minister urged the two sides to agree on a ceasefire.
            NATO allies will discuss further military aid and new sanctions against Moscow at a summit next week.""";

    public static final String FOOTBALL = """
            The striker scored twice in the second half as United beat City 3-1 in the league on Saturday.
            The coach praised his goalkeeper, who saved a penalty in the last minute of the match.
            The team will play the cup final at the stadium next week, and tickets for the game are sold out.""";

    /** A story on one line, as in collections without line breaks. */
    public static final String FLAT_STORY =
            "Armenia and Azerbaijan resumed talks on their disputed border on Tuesday, a week after"
                    + " both armies pulled heavy weapons back from a valley where shelling killed nine soldiers in the spring."
                    + " The two foreign ministers met for five hours and agreed to set up a joint commission that will mark the"
                    + " first 40 kilometres of the frontier by the end of the year. Azerbaijan wants a road to its exclave of"
                    + " Nakhchivan that is free of customs checks, a demand that Armenia says would breach its sovereignty."
                    + " Russia, which once led the mediation, was not invited.";

    public static final String PROMPT =
            "Sign up for our daily newsletter to get the top stories delivered to your inbox.";
    public static final String COPYRIGHT = "Copyright 2026 Example News. All rights reserved.";

    private Samples() {}

    /** Returns an on-topic article, an off-topic one and another on-topic one, each followed by a teaser. */
    public static String csv() {
        return "id,topic,text\r\n" + row("a", TALKS) + row("b", FOOTBALL) + row("c", TALKS);
    }

    public static String row(String id, String story) {
        return id + ",news,\"" + story + "\n" + TEASER + "\"\r\n";
    }

    /** Returns the articles of {@link #csv} as JSONL. */
    public static String jsonl() {
        return line("a", TALKS) + line("b", FOOTBALL) + line("c", TALKS);
    }

    public static String line(String id, String story) {
        return "{\"id\":\"" + id + "\", \"n\":1.50, \"text\":" + JsonObject.quote(story + "\n" + TEASER) + "}\n";
    }
}
