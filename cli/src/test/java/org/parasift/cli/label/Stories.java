package org.parasift.cli.label;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.text.Article;

/** Distinct articles for the tests of the labelling page. */
public final class Stories {
    static final String PROMPT = "Sign up for our newsletter";

    private static final List<String> POLITICS = List.of(
            "Ministers of both countries said on Monday that the talks on the border had ended without a treaty.",
            "The army closed the harbour after foreign warships had entered the strait, the defence ministry said.",
            "Parliament voted for sanctions against two banks that are said to have paid for the rebels' weapons.",
            "An embassy opened its doors again this week, nine years after the last diplomat had left the capital.",
            "Observers of the ceasefire counted fewer soldiers along the river than in spring, but more tanks.");

    private static final List<String> PASTIMES = List.of("""
            The striker scored twice in the second half as United beat City 3-1 in the league on Saturday.
            The coach praised his goalkeeper, who saved a penalty in the last minute of the match.""", """
            Melt the butter in a large pan, add the onions and garlic, and cook them until they are soft.
            Stir in the cream and the cheese, season the sauce with pepper, and serve it with fresh pasta.""", """
            The singer will release her fourth album in May, and has announced a summer tour with her band.
            Fans heard two of the new songs at a concert last night, where she also played the guitar.""", """
            Tomatoes need a sunny bed, rich soil and plenty of water if they are to ripen before the autumn.
            Gardeners should pinch out the side shoots every week, and tie the plants to a strong cane.""", """
            The champion won the tennis final in straight sets, and served eleven aces in the tournament's last game.
            Her opponent, who had an injured ankle, said that she hoped to play again next season.""", """
            The new phone has a brighter screen, a faster chip and a battery that lasts for two whole days.
            Its camera takes sharp photos at night, although the app for editing videos is slow.""", """
            The comedy follows two sisters who inherit a bakery, and its actors clearly enjoyed making the film.
            The director keeps the jokes coming, but the movie's last scenes will bore most of the audience.""");

    private Stories() {}

    /** Returns five articles that pass the topic filter. */
    static List<Article> onTopic() {
        return articles("politics-", POLITICS);
    }

    /** Returns seven articles that the topic filter drops. The last paragraph of each is boilerplate. */
    public static List<Article> offTopic() {
        return articles("pastime-", PASTIMES);
    }

    /** Returns eight more such articles, which resemble each other. */
    static List<Article> recipes() {
        return articles(
                "recipe-",
                Stream.of("carrots", "leeks", "parsnips", "potatoes", "apples", "pears", "mushrooms", "onions")
                        .map(food -> "Peel the " + food
                                + ", fry them in butter with a little garlic, and season them with salt and pepper.\n"
                                + "Bake the " + food
                                + " in the oven for twenty minutes, and serve the dish with cream and cheese.")
                        .toList());
    }

    /** Returns articles that resemble each other, and pass the topic filter. */
    static List<Article> tradeTalks() {
        return articles(
                "trade-",
                Stream.of("Canada", "Mexico", "Japan", "Brazil", "Norway", "Chile", "Kenya", "India")
                        .map(country -> "Trade ministers of " + country
                                + " and the European Union met to discuss tariffs on steel and wine.\n"
                                + "Exporters in " + country + " hope that the agreement will be signed this year.")
                        .toList());
    }

    /** Returns the articles of {@link #offTopic} and {@link #recipes}. */
    public static List<Article> offTopicAndRecipes() {
        return Stream.concat(offTopic().stream(), recipes().stream()).toList();
    }

    private static List<Article> articles(String prefix, List<String> stories) {
        return IntStream.range(0, stories.size())
                .mapToObj(i -> Article.of(
                        prefix + i, (stories.get(i) + "\n" + PROMPT).lines().toList()))
                .toList();
    }
}
