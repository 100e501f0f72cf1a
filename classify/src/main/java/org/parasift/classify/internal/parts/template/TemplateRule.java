package org.parasift.classify.internal.parts.template;

import java.util.Optional;
import java.util.regex.Pattern;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.Observation.Place;

/**
 * Decides whether a recurring line is boilerplate. Recurring lowers the spam probability from which a line is dropped,
 * the more so the further the line is from the story. A model stores its {@link TemplateThresholds}, which
 * {@code parasift bench templates} evaluates.
 */
final class TemplateRule {
    /** A line is about the story if the story uses this fraction of its words. */
    private static final double RELATED_OVERLAP = 0.5;

    /** A line is frequent if it is in this many distinct stories, and in this fraction of its site's. */
    private static final int FREQUENT_STORIES = 4;

    private static final double FREQUENT_FRACTION = 0.25;

    /** A background sentence rarely ends this fraction of a site's stories. */
    private static final double FOOTER_FRACTION = 0.75;

    /** Sub-headings, datelines and stock sentences are shorter than this. */
    private static final int LONG_CHARS = 70;

    private static final Pattern SENTENCE_END = Pattern.compile("[.!?…。！？।؟۔][\\p{Pi}\\p{Pf}\"')]*$");

    /** The minimum for a pattern, in a model that stores no thresholds. */
    private static final double PATTERN_THRESHOLD = 0.5;

    /** A pattern of names or a prefix is not dropped if it matches any observed line below this score, such as a lead. */
    private static final double MIN_PATTERN_SCORE = 0.1;

    private static final double CLEARLY_SPAM = 0.8;

    /** Probabilities are rounded so that a template file is short and gives the same result when it is read. */
    private static final double DECIMALS = 1000;

    private TemplateRule() {}

    /** Returns the template for a line, given the thresholds of the model that scored it. */
    static Template decide(Candidate line, Optional<TemplateThresholds> thresholds) {
        boolean isProtected = isProtected(line, thresholds);
        double probability = isProtected ? line.score() : shifted(line.score(), threshold(line, thresholds));
        double rounded = Math.floor(DECIMALS * probability) / DECIMALS;
        Action action = isProtected ? protection(line, thresholds) : rounded > 0.5 ? Action.DROP : Action.AUTO;
        LineCounts counts = line.counts();
        return new Template(
                counts.site().name(),
                line.line(),
                counts.match(),
                action,
                counts.articles(),
                counts.site().articles(),
                rounded,
                action == Action.DROP
                        ? thresholds.map(own -> minScore(line, own)).orElse(0.0)
                        : 0);
    }

    /** Tests for the kinds of story text that recur. No template drops them. */
    private static boolean isProtected(Candidate line, Optional<TemplateThresholds> thresholds) {
        if (line.place() == Place.PROMPT
                || line.place() == Place.TABLE
                || (thresholds.isEmpty() && isSeparator(line))
                || (LineCounts.isInFewStories(line.counts().weight()) && line.isInCopies())) {
            return true;
        }
        if (line.counts().match() != Match.WORDS) {
            return line.lowestScore() < MIN_PATTERN_SCORE;
        }
        return line.isHeadline()
                || (line.figuresVary() && line.place() != Place.DETACHED && !isHeader(line, thresholds));
    }

    /** Above the story, changing figures may also be a time stamp or a reading time, which the model recognizes. */
    private static boolean isHeader(Candidate line, Optional<TemplateThresholds> thresholds) {
        return line.figuresVary()
                && line.place() == Place.OPENING
                && thresholds.filter(own -> line.score() >= own.inside()).isPresent();
    }

    private static boolean isSeparator(Candidate line) {
        return line.line().length() == 1
                && TemplateKeys.isListSeparator(line.line().charAt(0));
    }

    private static boolean isPattern(Candidate line) {
        return line.counts().match() != Match.WORDS || line.figuresVary();
    }

    /** Where a template could also match story text, each occurrence needs a spam probability of its own. */
    private static double minScore(Candidate line, TemplateThresholds thresholds) {
        if (line.counts().match() == Match.WORDS && isHeader(line, Optional.of(thresholds))) {
            return thresholds.inside();
        }
        return isSeparator(line) || (isPattern(line) && line.score() <= thresholds.inside()) ? thresholds.outside() : 0;
    }

    /** If the typical score of a line in a series is just below the drop threshold, some articles would lose it by chance. */
    private static Action protection(Candidate line, Optional<TemplateThresholds> thresholds) {
        boolean isAtRisk =
                thresholds.filter(own -> line.score() >= own.inside()).isPresent();
        return line.place() == Place.PROMPT && isAtRisk && line.score() < CLEARLY_SPAM ? Action.KEEP : Action.AUTO;
    }

    private static double threshold(Candidate line, Optional<TemplateThresholds> thresholds) {
        boolean isPattern = isPattern(line);
        return thresholds
                .map(own -> isPattern ? thresholdNearStory(line, own) : thresholdOfPlace(line, own))
                .orElseGet(() -> Math.max(legacyThreshold(line), isPattern ? PATTERN_THRESHOLD : 0));
    }

    private static double thresholdNearStory(Candidate line, TemplateThresholds thresholds) {
        boolean followsStory = line.overlap() < RELATED_OVERLAP && line.place() == Place.CLOSING;
        return followsStory ? thresholds.edge() : thresholds.inside();
    }

    private static double thresholdOfPlace(Candidate line, TemplateThresholds thresholds) {
        boolean related = line.overlap() >= RELATED_OVERLAP;
        if (!related && isFooter(line)) {
            return thresholds.footer();
        }
        boolean isNotice = !related
                && isInFraction(line.counts(), FREQUENT_FRACTION)
                && line.counts().maxLength() >= LONG_CHARS;
        if (isNotice || line.place() == Place.DETACHED) {
            return thresholds.outside();
        }
        return thresholdNearStory(line, thresholds);
    }

    /** Returns the threshold for a model that stores none. */
    private static double legacyThreshold(Candidate line) {
        boolean related = line.overlap() >= RELATED_OVERLAP;
        boolean frequent = isInFraction(line.counts(), FREQUENT_FRACTION);
        if (!related && isFooter(line)) {
            return 0.001;
        }
        if (line.place() == Place.DETACHED) {
            if (frequent) {
                return 0.05;
            }
            return related ? 0.2 : 0.1;
        }
        if (frequent && !related && line.counts().maxLength() >= LONG_CHARS) {
            return 0.2;
        }
        if (line.place() == Place.INSIDE) {
            return related ? 0.7 : 0.5;
        }
        boolean mayBeHeadline = line.place() == Place.OPENING && !frequent;
        return related || mayBeHeadline ? 0.5 : 0.25;
    }

    /** Recognizes a footer by its place alone, because the model may not know the wording of its language. */
    private static boolean isFooter(Candidate line) {
        if (line.place() != Place.CLOSING && line.place() != Place.DETACHED) {
            return false;
        }
        // A story does not end with a sub-heading, so this is a sign-off.
        if (line.place() == Place.CLOSING && !SENTENCE_END.matcher(line.line()).find()) {
            return isInFraction(line.counts(), FREQUENT_FRACTION);
        }
        return line.counts().maxLength() >= LONG_CHARS && isInFraction(line.counts(), FOOTER_FRACTION);
    }

    private static boolean isInFraction(LineCounts counts, double fraction) {
        return counts.weight() >= FREQUENT_STORIES * ArticleLines.UNIT
                && counts.weight() >= fraction * counts.site().weight();
    }

    /** Multiplies the odds of a score by the factor that moves the threshold to even odds. */
    private static double shifted(double score, double threshold) {
        double spam = score * (1 - threshold);
        return spam / (spam + (1 - score) * threshold);
    }
}
