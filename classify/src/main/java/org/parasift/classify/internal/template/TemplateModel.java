package org.parasift.classify.internal.template;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.internal.text.Resources;
import org.parasift.classify.internal.weights.Logistic;

/**
 * Decides whether a recurring line is boilerplate. One logistic regression scores its {@link Wording}, and a second combines
 * that score with the other {@link TemplateFeatures}. {@code parasift bench templates --fit} trains both. Immutable and
 * thread-safe.
 */
public final class TemplateModel {
    /** The probability from which a line is dropped. It was selected by cross-validation to protect story text. */
    public static final double THRESHOLD = 0.7;

    private static final double THRESHOLD_LOG_ODDS = Candidate.logOdds(THRESHOLD);

    /** An occurrence is an outlier if its score is this far below the typical one, and below even odds. */
    private static final double OUTLIER_LOG_ODDS = 4;

    private static final double MAX_OUTLIER_SCORE = 0.5;

    /** A lead starts within this fraction of its article, and the longest on a site has at least so many characters. */
    private static final double MAX_LEAD_POSITION = 0.2;

    private static final int MIN_LEAD_CHARS = 120;

    /** Probabilities are rounded so that a template file is short and gives the same result when it is read. */
    private static final double DECIMALS = 1000;

    private final Map<String, Double> weights;

    private static final class BuiltIn {
        static final TemplateModel MODEL = parse(Resources.text(TemplateModel.class, "weights.txt"));
    }

    /** Creates a model from the weights of both regressions, whose features have different names. */
    public TemplateModel(Map<String, Double> weights) {
        this.weights = Map.copyOf(weights);
    }

    /** Returns the model in this jar. */
    public static TemplateModel builtIn() {
        return BuiltIn.MODEL;
    }

    /** Reads what {@link #format} wrote. Lines that start with {@code #} are comments. */
    public static TemplateModel parse(String text) {
        Map<String, Double> weights = new HashMap<>();
        for (String line : text.lines().filter(line -> !line.startsWith("#")).toList()) {
            int space = line.indexOf(' ');
            weights.put(line.substring(space + 1), Double.parseDouble(line.substring(0, space)));
        }
        return new TemplateModel(weights);
    }

    /** Returns a line for each feature, with its weight and name. */
    public String format() {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(weights)
                .forEach((name, weight) -> text.append(String.format(Locale.ROOT, "%.3f %s\n", weight, name)));
        return text.toString();
    }

    /** Decides each line by its typical score, and finds the {@link Template#minScore} for single occurrences. */
    public List<Template> decide(List<Candidate> lines) {
        Wording wording = new Wording();
        return lines.stream()
                .map(line -> decide(
                        line, logOdds(wording.of(line.line(), line.counts().match()))))
                .toList();
    }

    private Template decide(Candidate line, double wording) {
        double base = logOdds(TemplateFeatures.of(line, wording));
        double slope = weights.getOrDefault(TemplateFeatures.scoreFeature(line), 0.0);
        double logOdds = base + slope * line.meanLogOdds();
        boolean drop = logOdds >= THRESHOLD_LOG_ODDS && !mayBeDateline(line);
        double minScore = drop ? minScore(line, base, slope) : 0;
        LineCounts counts = line.counts();
        return new Template(
                counts.site().name(),
                line.line(),
                counts.match(),
                drop ? Action.DROP : Action.AUTO,
                counts.articles(),
                counts.site().articles(),
                rounded(Logistic.of(logOdds)),
                rounded(minScore));
    }

    /** Guards against the most costly error: a dateline taken for boilerplate removes the lead of every article. */
    private static boolean mayBeDateline(Candidate line) {
        LineCounts counts = line.counts();
        return counts.match() == Template.Match.PREFIX
                && counts.positions() < MAX_LEAD_POSITION * ArticleLines.UNIT * counts.articles()
                && counts.maxLength() >= MIN_LEAD_CHARS
                && line.meanLogOdds() < 0;
    }

    /**
     * Returns the score at which an occurrence falls below the threshold, or is an outlier. A headline that is a teaser on
     * many pages is such an outlier on its own page, and the training labels do not tell the two uses apart.
     */
    private static double minScore(Candidate line, double base, double slope) {
        double belowThreshold = slope > 0 ? Logistic.of((THRESHOLD_LOG_ODDS - base) / slope) : 0;
        double outlier = Logistic.of(line.meanLogOdds() - OUTLIER_LOG_ODDS);
        // In title case every word looks like a name, so such a pattern also covers unrelated sub-headings.
        boolean mixed = line.counts().match() == Template.Match.NAMES;
        return Math.max(belowThreshold, mixed ? outlier : Math.min(outlier, MAX_OUTLIER_SCORE));
    }

    /** Returns the log-odds of boilerplate for some features. */
    public double logOdds(Map<String, Double> features) {
        double sum = 0;
        for (Map.Entry<String, Double> feature : features.entrySet()) {
            sum += weights.getOrDefault(feature.getKey(), 0.0) * feature.getValue();
        }
        return sum;
    }

    private static double rounded(double probability) {
        return Math.floor(DECIMALS * probability) / DECIMALS;
    }
}
