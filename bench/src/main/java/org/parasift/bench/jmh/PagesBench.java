package org.parasift.bench.jmh;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Entities;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.text.BenchText;
import org.parasift.bench.text.NewsText;
import org.parasift.classify.ArticleCleaner;
import org.parasift.io.ArticleIO;
import org.parasift.text.Article;
import org.parasift.train.internal.markup.LabelledPage;

/**
 * How much does cleaning a page cost compared with parsing it? {@code -Dbench.pages=FILE} reads real pages from the {@code
 * html} field of a JSONL file; the default is generated pages.
 */
@State(Scope.Thread)
@Label(value = "How much does cleaning a page cost compared with parsing it?", items = "pages")
public class PagesBench {
    private static final int PAGES = 100;
    private static final int READINGS = 6;

    private final List<String> pages = pages(System.getProperty("bench.pages", ""));
    private final long bytes = BenchText.utf8Bytes(pages);
    private final ArticleCleaner cleaner = ArticleCleaner.builtIn();

    /** Warms up further, because JIT compilation of the parser and the model takes several seconds. */
    @Setup
    public void compile() {
        for (int i = 0; i < READINGS; i++) {
            parasift(new Counters());
        }
    }

    /** Parses, extracts metadata, classifies, applies the topic filter and joins the kept text. */
    @Benchmark
    @Label(value = "Parasift, from HTML to cleaned text", ours = true)
    public long parasift(Counters work) {
        work.add(bytes, pages.size());
        return pages.stream()
                .mapToLong(
                        html -> cleaner.clean(ArticleIO.fromHtml(html)).text().length())
                .sum();
    }

    /** The baseline, which Parasift includes. */
    @Benchmark
    @Label("jsoup, parsing only")
    public long jsoup(Counters work) {
        work.add(bytes, pages.size());
        return pages.stream()
                .mapToLong(html -> Jsoup.parse(html).body().childNodeSize())
                .sum();
    }

    private static List<String> pages(String file) {
        if (file.isEmpty()) {
            return NewsText.generated(Integer.getInteger("bench.bytes", 10_000_000) / 20).stream()
                    .map(PagesBench::page)
                    .toList();
        }
        try {
            List<String> all = LabelledPage.readLines(
                    Path.of(file), List.of("html"), json -> json.path("html").asText());
            int count = Math.min(PAGES, all.size());
            return IntStream.range(0, count)
                    .mapToObj(i -> all.get(i * all.size() / count))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("bench.pages=" + file + ": " + e.getMessage(), e);
        }
    }

    private static String page(Article article) {
        String title = Entities.escape(article.text(0));
        StringBuilder html = new StringBuilder("<!doctype html><html lang=en><title>" + title + "</title><nav><ul>");
        for (int i = 0; i < 150; i++) {
            html.append("<li class='menu-item item-" + i + "'><a class=menu-link href='https://example.org/section/" + i
                    + "'><span class=icon></span><span>Section " + i + "</span></a></li>\n");
        }
        html.append("</ul></nav><main><article><h1>" + title + "</h1><div class=article-body>");
        for (int i = 1; i < article.paragraphs().size(); i++) {
            html.append("<p>" + Entities.escape(article.text(i)) + "</p>\n");
        }
        return html.append("</div></article></main><footer>All rights reserved.</footer>")
                .toString();
    }
}
