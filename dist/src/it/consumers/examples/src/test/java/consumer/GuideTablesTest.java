package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.parasift.features.FeatureRecipe;
import org.parasift.token.Tailoring;
import org.parasift.token.Token;
import org.parasift.token.Tokenizer;

/** The guides list every tailoring, and show feature families in a form that the library accepts. */
class GuideTablesTest {
    private static final Path GUIDES = Path.of(System.getProperty("parasift.root"), "docs", "guides");

    @Test
    void eachTailoringKeepsItsExampleWhole() throws IOException {
        Set<Tailoring> listed = EnumSet.noneOf(Tailoring.class);
        for (MatchResult row : find("tokenizing.md", "(?m)^\\| `(\\w+)` \\|.*\\| `(.+)` \\|$")) {
            Tailoring tailoring = Tailoring.valueOf(row.group(1));
            List<String> whole = List.of(Tokenizer.fold(row.group(2)));
            assertEquals(whole, words(Tokenizer.with(Set.of(tailoring)), row.group(2)));
            assertNotEquals(whole, words(Tokenizer.standard(), row.group(2)));
            listed.add(tailoring);
        }
        assertEquals(EnumSet.allOf(Tailoring.class), listed);
    }

    @Test
    void theExampleRecipeParses() throws IOException {
        String recipe =
                find("features.md", "(?s)```text\n(tokens .*?)```").get(0).group(1);
        assertTrue(FeatureRecipe.parse(recipe).text().contains("\ntokens hyphen"));
    }

    @Test
    void eachFamilyParsesWithAndWithoutItsOptionalParameters() throws IOException {
        List<MatchResult> rows = find("features.md", "(?m)^\\| `(([\\w-]+)[^`]*)` \\|");
        assertFalse(rows.isEmpty(), "the table has no rows");
        for (MatchResult row : rows) {
            String full = row.group(1).replaceAll("[\\[\\]]", "");
            if (row.group(2).equals("stop")) { // it needs a list of words, and a family to remove them from
                assertTrue(family(full + "; shape").startsWith("stop words=a,"), full);
                continue;
            }
            String least = row.group(1).replaceAll(" \\[.*]", "");
            assertTrue(family(full).startsWith(row.group(2)), full);
            assertTrue(family(least).startsWith(row.group(2)), least);
        }
    }

    private static List<MatchResult> find(String guide, String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(GUIDES.resolve(guide)))
                .results()
                .toList();
    }

    private static List<String> words(Tokenizer tokenizer, String text) {
        return tokenizer.tokenize(text).stream().map(Token::text).toList();
    }

    /** Returns the family's line in the complete recipe. */
    private static String family(String line) {
        return FeatureRecipe.parse("tokens; " + line).text().lines().toList().get(2);
    }
}
