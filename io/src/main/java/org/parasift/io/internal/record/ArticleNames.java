package org.parasift.io.internal.record;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;

/**
 * Assigns each paragraph row to an article, so that exactly the rows to be joined have the same name. A further article with the same name in
 * the file is named after its first row, as in {@code 7#row41}. Not thread-safe.
 */
public final class ArticleNames {

    private static final Pattern SUFFIX = Pattern.compile("#row[0-9]+$");

    private record Key(long name, PageIdentity page) {}

    private record Article(String suffix, PageIdentity page) {}

    /** The latest article of each name under no page, and earlier ones under theirs; least recently used first. */
    private final LinkedHashMap<Key, Article> articles = new LinkedHashMap<>(16, 0.75f, true);

    private final long capacity;
    private String lastName = "";
    private int lastNumber;

    /** Creates an instance that remembers the articles of at least so many rows. */
    ArticleNames(long rows) {
        this.capacity = 2 * rows;
    }

    /**
     * Returns a row with the name of its article. A row whose number continues an article with another URL or title fails.
     *
     * @param mustBeAdjacent whether any other row in between ends an article
     * @param splits receives the cause if the row starts a further article with its name
     */
    DataRecord assign(
            DataRecord row, PageIdentity page, boolean isNumbered, boolean mustBeAdjacent, Consumer<String> splits) {
        String own = row.text(Field.ARTICLE);
        int number = isNumbered ? ArticleRows.number(row.text(Field.PARAGRAPH)) : -1;
        boolean follows = isNumbered && number == lastNumber + 1;
        // Sheets typed by hand name an article in its first row only.
        String name = own.isBlank() || ((follows || !isNumbered) && NameValues.isMissing(own)) ? lastName : own;
        boolean isAdjacent = name.equals(lastName);
        Key latest = new Key(NameValues.hash(name), PageIdentity.NONE);
        Article article = articles.getOrDefault(latest, new Article("", page));
        Optional<String> conflict = article.page.conflictWith(page);
        Key earlier = new Key(latest.name, page);
        Optional<Problem> problem = row.problem();
        if (conflict.isPresent() && isAdjacent && follows && !articles.containsKey(earlier)) {
            String found = "paragraph " + number + " of article " + quote(name) + " has another "
                    + quote(conflict.get()) + " than the one before";
            Phrase remedy = Phrase.of("name the article column with ")
                    .plus(Setting.ARTICLE_COLUMN)
                    .plus(" to join them");
            problem = Optional.of(Problem.of(found, "the same").withRemedy(remedy));
        } else if (conflict.isPresent() || (mustBeAdjacent && !isAdjacent && articles.containsKey(latest))) {
            articles.put(new Key(latest.name, article.page), article);
            Article next = new Article("#row" + row.number(), page);
            article = mustBeAdjacent ? next : articles.getOrDefault(earlier, next);
            splits.accept(conflict.map(column -> "differ in " + quote(column)).orElse("are not adjacent"));
        } else {
            article = new Article(article.suffix, article.page.with(page));
        }
        articles.put(latest, article);
        while (articles.size() > capacity) {
            articles.pollFirstEntry();
        }
        lastName = name;
        lastNumber = number;

        Map<Field, String> values = new EnumMap<>(Field.class);
        values.putAll(row.values());
        values.put(Field.ARTICLE, name + article.suffix);
        if (!isNumbered) {
            values.put(Field.PARAGRAPH, ArticleRows.NEXT);
        }
        return new DataRecord(row.line(), row.number(), values, problem, row.source());
    }

    /** Returns the name that an article has in its file. */
    public static String original(String name) {
        return name.indexOf('#') < 0 ? name : SUFFIX.matcher(name).replaceFirst("");
    }
}
