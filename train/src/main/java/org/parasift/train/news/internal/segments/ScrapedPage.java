package org.parasift.train.news.internal.segments;

/**
 * A web page as a real scraper has merged its lines.
 *
 * @param scraper the name of the scraper
 * @param scrape its text, labelled by {@link GroundTruth}
 */
public record ScrapedPage(String id, String site, String scraper, boolean isEnglish, Scrape scrape) {}
