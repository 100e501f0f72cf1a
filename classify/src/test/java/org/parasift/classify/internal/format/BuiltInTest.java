package org.parasift.classify.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.classifier.Session;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.text.Article;

class BuiltInTest {
    private static final int MAX_BYTES = 16_500_000;

    @Test
    void aJarWithoutAModelIsReported() {
        assertThatThrownBy(() -> BuiltIn.read("none.psm", ModelFile::read))
                .isInstanceOf(ModelFormatException.class)
                .hasMessageContainingAll("no built-in model", "none.psm", "load your own model");
    }

    @Test
    void allThreadsShareOneInstance() {
        Set<ParagraphClassifier> seen = ConcurrentHashMap.newKeySet();
        IntStream.range(0, 64).parallel().forEach(i -> seen.add(ParagraphClassifier.builtIn()));
        assertThat(seen).hasSize(1);
    }

    @Test
    @Tag("model")
    void itIsSmallAndDecidesOnSpam() {
        Model model = ParagraphClassifier.builtIn().model();
        assertThat(ModelSections.bytes(model)).hasSizeLessThan(MAX_BYTES);
        assertThat(model.labels()).containsExactly("on-topic", "spam");
        assertThat(model.policy().dropLabel()).isEqualTo("spam");
    }

    /** A page's buffers grow by doubling, so each size may be at the boundary of some buffer. */
    @Test
    @Tag("slow")
    void aFreshSessionClassifiesArticlesOfEverySize() {
        ParagraphClassifier classifier = ParagraphClassifier.builtIn();
        String[] words =
                "Troops left Iraq in 2003 after the vote, said Mr. Blair of the U.N. mission there".split(" ", -1);
        for (int size = 0; size < 2200; size++) {
            List<String> lines = new ArrayList<>();
            List<String> singles = new ArrayList<>();
            StringBuilder paragraph = new StringBuilder();
            for (int w = 0; w <= size; w++) {
                paragraph.append(words[w * w % words.length]).append(w).append(w % 40 == 39 ? ".\n" : " ");
                singles.add(words[w % words.length]);
            }
            paragraph.toString().lines().forEach(lines::add);
            List<List<String>> shapes = size < 1100 && size % 3 == 0 ? List.of(lines, singles) : List.of(lines);
            for (List<String> paragraphs : shapes) {
                Session session = new Session(classifier.model());
                session.open(Article.of("size" + size, paragraphs));
                for (int p = 0; p < session.paragraphs(); p++) {
                    session.classify(p);
                    assertThat(session.probability(1)).isBetween(0.0, 1.0);
                }
            }
        }
    }

    /** Lists the permitted training files. Label files contain no text. */
    @Test
    @Tag("model")
    void itWasTrainedOnPermittedDataOnly() {
        Set<String> permitted = Set.of(
                "articles-dev.csv",
                "articles-other.csv",
                "articles-raw.jsonl.gz",
                "pages-train.csv",
                "headlines.csv",
                "fresh-articles.csv", // where the licence permits it
                "fresh-pages.csv",
                "articles.csv",
                "sites.csv",
                "geopolitics.csv",
                "stories.csv",
                "drawn.csv",
                "pages.csv",
                "revised.csv",
                "html-dev.jsonl.xz",
                "html-extra.jsonl.xz",
                "news-pool.jsonl.xz",
                "topics.csv",
                "subjects.csv",
                "about.txt",
                "appeals.txt",
                "biographies.txt",
                "comments.txt",
                "endings.txt",
                "errors.txt",
                "lookalikes.txt",
                "prompts.txt",
                "voices.txt",
                "columns.txt",
                "headlines.txt",
                "html-more.jsonl.xz",
                "text-news.jsonl.xz",
                "recent/english.csv",
                "recent/other-languages.csv",
                "dev-readability.jsonl.xz",
                "dev-trafilatura.jsonl.xz",
                "selected/english/dev-readability.csv",
                "selected/english/dev-trafilatura.csv",
                "selected/english/html-more.csv",
                "selected/english/news-pool.csv",
                "selected/english/text-news.csv",
                "languages.txt",
                "multi-pool.jsonl.xz",
                "more-pool.jsonl.xz",
                "world-pool.jsonl.xz",
                "sib200-train.jsonl.xz",
                "text-multi.jsonl.xz",
                "scraped-dev.jsonl.xz",
                "dev-readability.csv",
                "dev-trafilatura.csv",
                "html-more.csv",
                "text-multi.csv",
                "text-news.csv",
                "other-languages.csv",
                "harvested/notices.csv",
                "written.txt",
                "briefs.jsonl",
                "world-briefs.jsonl",
                "paragraphs.jsonl.xz",
                "unrelated-articles.jsonl",
                "unrelated-paragraphs.jsonl",
                "pitches.jsonl.xz",
                "pitches.jsonl",
                "everyday.txt",
                "neutral.txt",
                "languages/drawn/more-pool.csv",
                "languages/drawn/multi-pool.csv",
                "languages/drawn/text-multi.csv",
                "languages/drawn/text-news.csv",
                "selected/other-languages/dev-readability.csv",
                "selected/other-languages/dev-trafilatura.csv",
                "selected/other-languages/html-more.csv",
                "selected/other-languages/multi-pool.csv",
                "selected/other-languages/text-multi.csv",
                "selected/other-languages/text-news.csv",
                // Read only for the sites and articles to exclude.
                "test-sites.txt",
                "recent/test.csv");
        String hash = ".sha256.";
        assertThat(ParagraphClassifier.builtIn().model().manifest().keySet().stream()
                        .filter(key -> key.contains(hash))
                        .map(key -> key.substring(key.indexOf(hash) + hash.length())))
                .isNotEmpty()
                .isSubsetOf(permitted);
    }
}
