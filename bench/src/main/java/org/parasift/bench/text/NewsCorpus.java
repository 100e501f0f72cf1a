package org.parasift.bench.text;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.text.Article;

/** Writes generated articles ({@link NewsText}) as JSONL with an id, a URL and a text. */
public record NewsCorpus(long bytes, long articles, long paragraphs) {
    private static final int SITES = 100;

    /**
     * Writes a corpus, one article at a time.
     *
     * @param bytes the minimum size, exceeded by at most one article
     */
    public static NewsCorpus write(Path file, long bytes, long seed) throws IOException {
        long size = 0;
        long articles = 0;
        long paragraphs = 0;
        Iterator<Article> endless = NewsText.generated(seed);
        try (BufferedWriter lines = Files.newBufferedWriter(file)) {
            while (size < bytes) {
                Article article = endless.next();
                String line = new JsonWriter()
                                .put("id", article.id())
                                .put("url", "https://site" + articles % SITES + ".example/" + article.id())
                                .put("text", article.text())
                        + "\n";
                lines.write(line);
                size += BenchText.utf8Bytes(line);
                articles++;
                paragraphs += article.paragraphs().size();
            }
        }
        return new NewsCorpus(size, articles, paragraphs);
    }
}
