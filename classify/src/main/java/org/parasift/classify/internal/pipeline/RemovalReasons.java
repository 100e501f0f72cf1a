package org.parasift.classify.internal.pipeline;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.parts.singletext.SingleTextScorer;
import org.parasift.classify.internal.parts.template.TemplateScorer;
import org.parasift.classify.internal.parts.unrelated.Content;
import org.parasift.classify.internal.parts.unrelated.UnrelatedScorer;
import org.parasift.classify.internal.score.Output;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.unit.UnitPrediction;

/** Describes why a paragraph was removed, as a short phrase that reports can group by. */
public final class RemovalReasons {
    private static final String OFF_TOPIC = "article is off-topic";
    private static final String OUTSIDE = "outside the main text of the page";
    private static final String NOTICE = "navigation, credit or notice";
    private static final String ADVERTISEMENT = "advertisement";
    private static final String FITS_POORLY = "fits poorly with the rest of the article";
    private static final String WORDING = "wording typical of ";

    /** The reason of a headline or link of another story. */
    public static final String TEASER = "link to other stories";

    /** What a model with the standard labels removes. */
    public static final String BOILERPLATE = "boilerplate";

    /** A specific feature must add this much to the log-odds to be named ahead of a stronger, general one. */
    private static final double NOTABLE = 0.5;

    private static final Set<String> UNINFORMATIVE = Set.of("bias", "segment:boundaries");

    private RemovalReasons() {}

    /** Returns the reason if the basis of a prediction is enough to tell it. */
    public static Optional<String> of(Basis basis) {
        return switch (basis) {
            case SUBJECT -> Optional.of(OFF_TOPIC);
            case ERROR_PAGE -> Optional.of("error or bot-check page");
            default -> Optional.empty();
        };
    }

    /**
     * Returns the reason that the scores of a dropped unit give.
     *
     * @param removed the word for what the model removes, such as {@link #BOILERPLATE}
     * @param isAdvertisement tests the unit's words, because the network has no output for advertisements
     */
    public static String of(
            Verdict verdict,
            UnitPrediction prediction,
            List<String> dropLabels,
            String removed,
            BooleanSupplier isAdvertisement) {
        return switch (prediction.scores().scorer()) {
            case TemplateScorer template -> template.template().reason();
            case SingleTextScorer _ -> taught(removed);
            case MarkupScorer _ ->
                ofBlock(prediction.explainOwnScore(verdict).reasons()).orElse(OUTSIDE);
            case UnrelatedScorer unrelated ->
                prediction.isDecidedByTopic() ? OFF_TOPIC : ofUnrelated(unrelated, removed);
            default -> ofText(verdict, prediction, dropLabels, removed, isAdvertisement);
        };
    }

    private static String ofText(
            Verdict verdict,
            UnitPrediction prediction,
            List<String> dropLabels,
            String removed,
            BooleanSupplier isAdvertisement) {
        UnitScorer scorer = prediction.scores().scorer();
        Optional<Output> kind = scorer.kind(prediction.scores().index());
        if (kind.isPresent()) {
            return prediction.isDecidedByTopic() ? OFF_TOPIC : ofKind(kind.get(), isAdvertisement);
        }
        if (verdict.basis() == Basis.LANGUAGE_NEUTRAL && !RuleScorer.isEnding(scorer)) {
            return ofLine(prediction.explain(verdict).reasons(), removed);
        }
        return prediction.isDecidedByTopic()
                ? OFF_TOPIC
                : ofParagraph(prediction.explain(verdict), dropLabels, removed);
    }

    private static String ofUnrelated(UnrelatedScorer scorer, String removed) {
        if (scorer.isTaught()) {
            return taught(removed);
        }
        if (scorer.isInsertedStory()) {
            return FITS_POORLY;
        }
        if (scorer.isPitch() && scorer.content() != Content.ADVERTISEMENT) {
            return "sales pitch, appeal or prompt";
        }
        return switch (scorer.content()) {
            case SOFT_NEWS, INSERTION -> "unrelated to the topic";
            case ADVERTISEMENT -> ADVERTISEMENT;
            case NOTICE -> NOTICE;
        };
    }

    private static String taught(String removed) {
        return "resembles text labelled as " + (removed.equals(BOILERPLATE) ? "spam" : removed);
    }

    private static String ofKind(Output kind, BooleanSupplier isAdvertisement) {
        if ((kind == Output.TEASER || kind == Output.BLURB) && isAdvertisement.getAsBoolean()) {
            return ADVERTISEMENT;
        }
        return switch (kind) {
            case TEASER -> TEASER;
            case BLURB -> FITS_POORLY;
            case REPEAT -> "repeats earlier text";
            case BYLINE -> "byline or author note";
            case PROMO -> "subscription or sharing prompt";
            default -> NOTICE;
        };
    }

    private static String ofParagraph(Explanation explanation, List<String> dropLabels, String removed) {
        double sign = dropLabels.contains(explanation.label()) ? 1 : -1;
        String general = removed.equals(BOILERPLATE)
                ? "no evidence that it belongs to the story"
                : "no evidence against " + removed;
        String specific = "";
        double strongest = 0;
        double strongestSpecific = NOTABLE;
        for (Reason reason : explanation.reasons()) {
            double support = sign * reason.contribution();
            if (support > strongest && !UNINFORMATIVE.contains(reason.feature())) {
                strongest = support;
                general = general(reason.feature(), removed);
            }
            if (support > strongestSpecific
                    && reason.value() > 0
                    && !specific(reason.feature()).isEmpty()) {
                strongestSpecific = support;
                specific = specific(reason.feature());
            }
        }
        return specific.isEmpty() ? general : specific;
    }

    /** Describes why the model for other languages dropped a line. */
    private static String ofLine(List<Reason> reasons, String removed) {
        double wording = reasons.stream()
                .filter(reason -> reason.feature().startsWith("wording:"))
                .mapToDouble(Reason::contribution)
                .sum();
        return ofBlock(reasons).orElse(wording > NOTABLE ? WORDING + removed : OUTSIDE);
    }

    /** Describes why the markup model dropped a block, by the group of features that contributes most. */
    private static Optional<String> ofBlock(List<Reason> reasons) {
        Map<String, Double> support = new LinkedHashMap<>();
        for (Reason reason : reasons) {
            if (reason.feature().equals("part:body-only")) {
                return Optional.of("headline, standfirst or caption");
            }
            support.merge(markup(reason), reason.contribution(), Double::sum);
        }
        support.remove("");
        return support.entrySet().stream()
                .filter(group -> group.getValue() > NOTABLE)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private static String markup(Reason reason) {
        if (reason.value() <= 0) {
            return "";
        }
        return switch (reason.feature()) {
            case "part:comment", "class:comment", "phrase:comment", "phrase:any-comment" -> "reader comments";
            case "tag:nav", "class:menu", "class:tags", "class:contents", "phrase:any-menu" -> "navigation";
            case "tag:footer", "class:footer" -> "page footer";
            case "tag:aside", "class:sidebar" -> "sidebar";
            case "class:related", "class:teaser", "phrase:more", "phrase:any-more" -> TEASER;
            case "class:credit", "phrase:credit", "phrase:any-credit" -> "image or source credit";
            case "class:author", "phrase:author", "phrase:any-author" -> "byline or author note";
            case "tag:time", "class:date", "phrase:date", "phrase:any-date" -> "timestamp";
            case "class:share",
                    "class:subscribe",
                    "phrase:subscribe",
                    "phrase:social",
                    "phrase:any-subscribe",
                    "phrase:any-social" -> "subscription or sharing prompt";
            case "class:promo", "phrase:advert", "phrase:any-advert" -> ADVERTISEMENT;
            case "class:dialog", "phrase:legal", "phrase:any-legal" -> "legal or cookie notice";
            case "part:repeat", "copy:distance" -> "repeats earlier text";
            case "link:text" -> reason.value() > 0.5 ? "mostly links" : "";
            default -> "";
        };
    }

    /** Names what a feature detects when its value is positive; empty for features that measure something general. */
    private static String specific(String feature) {
        return switch (feature) {
            case "markdown:links" -> "contains only links";
            case "database:field" -> "press database field";
            case RuleScorer.SCRAPER_FIELD -> "header added by the scraper";
            case RuleScorer.FILLER -> "filler text";
            case RuleScorer.ENDING -> "part of the boilerplate after the story";
            case RuleScorer.CARD -> "teaser card";
            case RuleScorer.CAPTIONED_IMAGE -> "image that repeats its caption";
            case "line:related", "line:below-related", "line:pointer", "cues:more", "cues:more-share" -> TEASER;
            case "line:credit", "shape:credit", "cues:credit", "cues:credit-share" -> "image or source credit";
            case "line:author", "cues:author", "cues:author-share" -> "byline or author note";
            case "line:note" -> "editor's note";
            case "cues:promo", "cues:promo-share" -> "subscription or sharing prompt";
            case "cues:watch", "cues:watch-share" -> "video or gallery prompt";
            case "shape:folded-in" -> "contains headlines of other stories";
            case "repetition:equal", "repetition:equal-before", "repetition:runs-before", "repetition:holds" ->
                "repeats earlier text";
            case "memory:recurring" -> "recurs in other articles";
            default -> "";
        };
    }

    private static String general(String feature, String removed) {
        if (feature.startsWith("text:headline")) {
            return "reads like a teaser headline";
        }
        return switch (feature.substring(0, feature.indexOf(':') + 1)) {
            case "language:" -> "English line in an article in another language";
            case "word:", "chars:", "text:", "cues:" -> WORDING + removed;
            case "shape:" -> "length or formatting typical of " + removed;
            case "position:" -> "position typical of " + removed;
            case "neighbours:", "runs:", "context:" -> "context typical of " + removed;
            case "cohesion:", "meaning:", "passage:" -> FITS_POORLY;
            case "repetition:", "memory:" -> "repetition typical of " + removed;
            default -> "resembles " + removed;
        };
    }
}
