package org.parasift.train.topic;

/**
 * An article with a topic label.
 *
 * @param id the article's id
 * @param site the site's domain
 * @param section the site's section, such as {@code sport}, or an empty string
 * @param title the title, or an empty string
 * @param text the text, one paragraph per line
 * @param label the topic
 * @param weight the weight in training
 * @param language the ISO 639-1 code of its language, or an empty string for the main language of the data
 */
public record TopicArticle(
        String id,
        String site,
        String section,
        String title,
        String text,
        TopicLabel label,
        double weight,
        String language) {
    /** Creates an article in the main language of the data. */
    public TopicArticle(
            String id, String site, String section, String title, String text, TopicLabel label, double weight) {
        this(id, site, section, title, text, label, weight, "");
    }

    TopicArticle scaled(double factor) {
        return new TopicArticle(id, site, section, title, text, label, weight * factor, language);
    }
}
