package org.parasift.train.news.internal.network;

import java.util.List;
import java.util.SortedMap;
import org.parasift.train.news.internal.segments.ScrapedPage;

/**
 * The texts that train a network, in every language. None is from a site that results are reported on.
 *
 * @param drawn labelled articles that were not selected for their content
 * @param selected the other labelled articles and pages
 * @param webPages pages whose labels come from the ground truth of a benchmark
 * @param scraped such pages as real scrapers return them
 * @param synthetic generated articles with unusual layouts, defects and boilerplate
 * @param stories unlabelled articles
 * @param transcripts unlabelled speeches and briefings, which are long and have no boilerplate
 * @param hashes the SHA-256 hash of each file that only the network needs
 */
public record NetworkData(
        List<LabelledText> drawn,
        List<LabelledText> selected,
        List<LabelledText> webPages,
        List<ScrapedPage> scraped,
        List<LabelledText> synthetic,
        List<Story> stories,
        List<Story> transcripts,
        SortedMap<String, String> hashes) {
    /** An unlabelled article. The title may be empty. */
    public record Story(String site, String language, String title, List<String> lines) {
        /** Returns whether a line is too long for most headlines and prompts. Chinese and Japanese need fewer characters. */
        public boolean isProse(String line) {
            return line.length() >= (language.equals("zh") || language.equals("ja") ? 45 : 110);
        }
    }
}
