package org.parasift.classify.internal.parts.template;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.text.site.SiteNames;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * The hashed lines of one article.
 *
 * <p>Copies, updates and live-blog snapshots of a story must not make its lines look like a template. Each article therefore
 * has a <i>weight</i>: the mean, over its text, of one divided by the number of articles that contain that text. An original
 * article weighs nearly 1, and n copies weigh 1/n each. The weights of the articles with a line add up to the number of
 * distinct stories that contain it. All arithmetic is in integers, so the order of the articles does not matter.
 *
 * @param site the normalized name of the site
 * @param fingerprint identifies the site and the text, in {@value #FINGERPRINT_BITS} bits
 * @param mass the sum of the masses of the lines
 * @param lines the first occurrence of each key
 */
public record ArticleLines(String site, long fingerprint, long mass, List<Line> lines) {
    /** The fixed-point value of 1 in weights and positions. */
    public static final int UNIT = 1024;

    /** Leaves room for a position in the same {@code long}. */
    private static final int FINGERPRINT_BITS = 52;

    /** Short lines, such as menu items, say little about whether two articles tell the same story. */
    private static final int WEIGHTLESS_CHARS = 30;

    private static final ScratchPool<TemplateKeys> KEYS = new ScratchPool<>(TemplateKeys::new);
    private static final Match[] MATCHES = Match.values();

    /**
     * A line of an article under one way of matching.
     *
     * @param key identifies the site, the way of matching and the line
     * @param variant identifies the line's exact words among the lines with its key
     * @param length the number of visible characters
     * @param position the fraction of the article's other characters that precede the line, from 0 to {@link #UNIT}
     */
    public record Line(long key, Match match, int variant, int length, int position) {
        /** Returns the line's share in the weight of its article, which counts each line once. */
        public static int mass(Match match, int length) {
            return match == Match.WORDS ? Math.max(1, length - WEIGHTLESS_CHARS) : 0;
        }

        /** Returns a value that orders the occurrences of a line by position, and contains their article's fingerprint. */
        public long occurrence(long fingerprint) {
            return (long) position << FINGERPRINT_BITS | fingerprint;
        }
    }

    /** Hashes the lines of an article, given its site's name or URL. */
    public static ArticleLines of(String site, Article article) {
        return KEYS.use(keys -> of(site, article, keys));
    }

    private static ArticleLines of(String site, Article article, TemplateKeys keys) {
        String name = SiteNames.normalize(site);
        long siteKey = LineMemory.siteKey(name);
        long total = 0;
        for (Paragraph paragraph : article.paragraphs()) {
            total += paragraph.length();
        }
        VisibleWords visible = new VisibleWords(article);

        Map<Long, Line> lines = new LinkedHashMap<>();
        long before = 0;
        for (Paragraph paragraph : article.paragraphs()) {
            int position = (int) (UNIT * before / Math.max(1, total - paragraph.length()));
            before += paragraph.length();
            String text = visible.of(paragraph);
            keys.open(text);
            int variant = (int) keys.key(Match.WORDS);
            for (Match match : MATCHES) {
                long key = key(siteKey, keys, match);
                if (key != TemplateKeys.NONE) {
                    lines.putIfAbsent(key, new Line(key, match, variant, text.length(), position));
                }
            }
        }
        keys.open(""); // releases the text
        long mass = 0;
        for (Line line : lines.values()) {
            mass += Line.mass(line.match, line.length);
        }
        return new ArticleLines(name, fingerprint(siteKey, article), mass, new ArrayList<>(lines.values()));
    }

    /** Returns a line's term in the numerator of an article's weight, given the number of articles that contain it. */
    public static long share(int mass, long articles) {
        return (long) mass * UNIT / articles;
    }

    /** Returns an article's weight, from 0 to {@link #UNIT}, given the sum of the {@link #share}s of its lines. */
    public static long weight(long shares, long mass) {
        return mass == 0 ? 0 : shares / mass;
    }

    /** Returns the {@link Line#key} of the open line, or {@link TemplateKeys#NONE}. */
    public static long key(long site, TemplateKeys keys, Match match) {
        long key = keys.key(match);
        return key == TemplateKeys.NONE ? key : TemplateKeys.mix(key, site);
    }

    static long fingerprint(long site, Article article) {
        String text = article.text();
        long hash = site;
        for (int i = 0; i < text.length(); i++) {
            hash = hash * 0x100000001B3L + text.charAt(i);
        }
        return TemplateKeys.mix(TemplateKeys.mix(hash, text.length()), site) >>> (Long.SIZE - FINGERPRINT_BITS);
    }

    /** Returns a sort key that ranks occurrences in copies below those in original articles, given the article's weight. */
    public static long originalsLast(long occurrence, long weight) {
        return 2 * weight > UNIT ? occurrence : occurrence | Long.MIN_VALUE;
    }

    /** Returns the fingerprint in a {@link Line#occurrence}. */
    static long fingerprintOf(long occurrence) {
        return occurrence & ((1L << FINGERPRINT_BITS) - 1);
    }
}
