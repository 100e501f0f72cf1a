package org.parasift.builder.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.PageBlocks;
import org.parasift.builder.examples.PageBlocks.Block;
import org.parasift.builder.examples.PageBlocks.Style;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.settings.Settings;

/**
 * Labels the lines of a web page from the ground truth of a content extraction benchmark.
 *
 * <p>Ground truth lists the main text only, and collections disagree about captions, sub-headings and embedded posts. Text between
 * the headline and the end of the story that the ground truth omits is therefore left unlabelled, unless it is a link.
 */
public final class WebPages {
    /** The files with the pages, in the data folder. */
    public static final List<String> FILES =
            List.of("html/html-dev.jsonl.xz", "html/html-extra.jsonl.xz", "html/html-more.jsonl.xz");

    /** Ends the ID of a page that is rendered as an extract. */
    static final String EXTRACT = ":extract";

    /** Separates words, and the characters of Chinese and Japanese. */
    private static final Pattern NOT_WORDS =
            Pattern.compile("[^\\p{L}\\p{N}]+|(?<=[\\u3040-\\u9fff])|(?=[\\u3040-\\u9fff])");

    private static final Pattern PARAGRAPH_TAGS = Pattern.compile("p|h[1-3]");
    private static final int GRAM = 4;

    private static final int LONG_PROSE = 20;

    /** The headline is at most this many blocks above the first paragraph. */
    private static final int HEADER = 25;

    private static final List<Style> STYLES = List.of(
            Style.BLOCKS,
            Style.BLOCKS,
            Style.ROWS,
            Style.MARKDOWN,
            Style.MARKDOWN,
            Style.MARKDOWN,
            Style.BROKEN_AT_LINKS);

    private WebPages() {}

    /**
     * Returns the rows of a page rendered whole and as a simple extract, or none if its ground truth does not match.
     * The record has {@code id}, {@code html} and {@code body}, and optionally {@code title}, {@code extras} and {@code
     * optional}.
     */
    public static List<Example> rows(JsonNode page, String site, Settings settings) {
        double minMatch = settings.number("data.web-pages.match-fraction");
        String id = page.path("id").asText();
        Style style = STYLES.get(Math.floorMod(Tokenizer.hash(id), STYLES.size()));
        List<Block> blocks = PageBlocks.of(page.path("html").asText(), style);
        Truth body = new Truth(page.path("body").asText());
        List<List<String>> words =
                blocks.stream().map(block -> words(block.text())).toList();
        int[] story = IntStream.range(0, blocks.size())
                .filter(b -> words.get(b).size() >= 2 * GRAM && !blocks.get(b).isLink())
                .filter(b -> body.match(words.get(b)) >= minMatch)
                .toArray();
        if (story.length == 0 || blocks.size() > settings.integer("data.web-pages.max-block-count")) {
            return List.of();
        }
        int first = story[0];
        int last = story[story.length - 1];
        int headline = IntStream.rangeClosed(Math.max(0, first - HEADER), first)
                .filter(b -> blocks.get(b).tag().equals("h1") && words.get(b).size() >= GRAM)
                .max()
                .orElse(-1);
        StringBuilder open = new StringBuilder(page.path("title").asText());
        page.path("extras").forEach(text -> open.append('\n').append(text.asText()));
        page.path("optional").forEach(text -> open.append('\n').append(text.asText()));
        Truth optional = new Truth(open.toString());

        // Ground truth that omits much prose, as for a live blog, does not show that the prose is boilerplate.
        boolean isLive = words.stream()
                        .filter(own -> own.size() >= LONG_PROSE && body.match(own) < minMatch)
                        .count()
                > settings.integer("data.web-pages.max-omitted-count");
        List<SyntheticParagraph> whole = new ArrayList<>();
        List<SyntheticParagraph> extract = new ArrayList<>();
        Set<List<String>> seen = new HashSet<>();
        int matched = 0;
        for (int b = 0; b < blocks.size(); b++) {
            Block block = blocks.get(b);
            List<String> own = words.get(b);
            boolean inside = b >= (headline < 0 ? first - 3 : headline) && b <= last + 1;
            double match = body.match(own);
            boolean isStory = b == headline || (inside && match >= minMatch);
            boolean isLong = own.size() >= GRAM;
            String kind =
                    isStory ? "body" : block.isComment() ? Kinds.COMMENT : block.isNotice() ? Kinds.NOTICE : "page";
            boolean sure = isStory
                    ? (seen.add(own) || !isLong) && (b == headline || !block.isLink())
                    : (!inside || (block.isLink() && !own.isEmpty()))
                            && !(isLive && own.size() >= LONG_PROSE && kind.equals("page"))
                            && (!isLong || (match < minMatch / 2 && optional.match(own) < minMatch));
            matched += isStory ? own.size() : 0;
            boolean isExtracted = isStory
                    || (b > headline && kind.equals(Kinds.COMMENT))
                    || (!block.isLink() && PARAGRAPH_TAGS.matcher(block.tag()).matches());
            for (String line : block.lines()) {
                SyntheticParagraph paragraph = new SyntheticParagraph(line, !isStory, kind, sure);
                whole.add(paragraph);
                if (isExtracted) {
                    extract.add(paragraph);
                }
            }
        }
        if (matched < settings.number("data.web-pages.coverage-fraction") * body.size) {
            return List.of();
        }
        List<Example> rows = new ArrayList<>(SyntheticParagraph.rows(NewsExamples.WEB_PAGE + id, whole, site));
        rows.addAll(SyntheticParagraph.rows(NewsExamples.WEB_PAGE + id + EXTRACT, extract, site));
        return List.copyOf(rows);
    }

    private static List<String> words(String text) {
        return NOT_WORDS
                .splitAsStream(text.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** The word 4-grams of a text, and its lines that are shorter than that. */
    private static final class Truth {
        private final Set<List<String>> grams = new HashSet<>();
        private final int size;

        Truth(String text) {
            List<String> all = words(text);
            size = all.size();
            for (int i = 0; i + GRAM <= size; i++) {
                grams.add(all.subList(i, i + GRAM));
            }
            text.lines().map(WebPages::words).filter(line -> !line.isEmpty()).forEach(grams::add);
        }

        /** The fraction of a block's 4-grams that the text contains. */
        double match(List<String> block) {
            if (block.size() < GRAM) {
                return grams.contains(block) ? 1 : 0;
            }
            return IntStream.rangeClosed(0, block.size() - GRAM)
                    .map(i -> grams.contains(block.subList(i, i + GRAM)) ? 1 : 0)
                    .average()
                    .orElse(0);
        }
    }
}
