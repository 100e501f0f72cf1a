package org.parasift.builder.segments;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.builder.segments.LabelledLines.Label;

/**
 * Supplies examples of the short boilerplate that sites attach to a paragraph. The labels alone have none, because a
 * caption counts as story text together with its credit.
 */
public final class Attachments {
    /** Matches the space before a picture or agency credit that follows the last sentence of a paragraph. */
    private static final Pattern BEFORE_CREDIT = Pattern.compile("""
            (?<= [\\p{Ll}\\d”"] [.!?] ) \\x20 (?= .{3,100} $ )
            (?= [(\\[] [^()]* (?U:\\b) (?i: photos? | images? | credit | getty | reuters | afp | pti | ani | ap | agencies
                                   | reporting\\x20by | inputs ) (?U:\\b) [^()]* [)\\]] \\.? $
              | [/|—–-]? \\x20? (?i: (?: file\\x20 )? (?: photo | photograph | image | picture | pic | credit )
                                   (?: \\x20credit | \\x20source )? (?: : | \\x20by\\x20 | \\x20courtesy ) ) )
            """, Pattern.COMMENTS);

    private Attachments() {}

    /** Returns whether a paragraph ends with a credit. */
    public static boolean hasCredit(String text) {
        return BEFORE_CREDIT.matcher(text).find();
    }

    /** Makes each credit at the end of a paragraph a paragraph of boilerplate. */
    public static LabelledLines withCreditsApart(LabelledLines article) {
        List<String> texts = new ArrayList<>();
        List<Label> labels = new ArrayList<>();
        for (int i = 0; i < article.size(); i++) {
            String text = article.texts().get(i);
            Matcher space = BEFORE_CREDIT.matcher(text);
            boolean hasCredit = space.find();
            texts.add(hasCredit ? text.substring(0, space.start()) : text);
            labels.add(article.labels().get(i));
            if (hasCredit) {
                texts.add(text.substring(space.end()));
                labels.add(Label.SPAM);
            }
        }
        return new LabelledLines(article.id(), article.site(), texts, labels);
    }

    /** Inserts one of some phrases after a random paragraph of the story, if there is any. */
    static LabelledLines withOneOf(List<String> phrases, LabelledLines article, SplittableRandom random) {
        int after = random.nextInt(4) == 0 ? article.labels().lastIndexOf(Label.STORY) : random.nextInt(article.size());
        if (after < 0 || article.labels().get(after) != Label.STORY) {
            return article;
        }
        List<String> texts = new ArrayList<>(article.texts());
        List<Label> labels = new ArrayList<>(article.labels());
        texts.add(after + 1, phrases.get(random.nextInt(phrases.size())));
        labels.add(after + 1, Label.SPAM);
        return new LabelledLines(article.id(), article.site(), texts, labels);
    }
}
