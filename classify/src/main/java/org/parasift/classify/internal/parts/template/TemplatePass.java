package org.parasift.classify.internal.parts.template;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.parts.template.TemplateExtent.End;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.Entities;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.SourceRange.Role;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.DecisionCause;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/**
 * Overrides the decisions on units that match a site template. A unit of several lines is dropped only if all of them
 * match. Otherwise only {@linkplain LooseLines loose lines} at its edges are, so a recurring fragment is never cut out of
 * a sentence. An article that is removed as a whole stays removed.
 */
public final class TemplatePass implements Pass {
    /** The log-odds of a decision that was made by hand. */
    private static final double CERTAIN = 16;

    /** An unpunctuated segment ends at a gap whose log-odds of a line break exceed those of its inner gaps by this much. */
    private static final double CLEAR_LEAD = 2;

    private final TemplateIndex index;
    private final String dropLabel;
    private final TextModelScorer textScorer;
    private final TemplateKeys keys = new TemplateKeys();
    private final TemplateKeys visibleKeys = new TemplateKeys();
    private final TemplateKeys decodedKeys = new TemplateKeys();
    private final TemplateExtent extent = new TemplateExtent();

    /** An article with the keys of its title and its sites. */
    private record Source(
            Article article,
            @Nullable UnitLayout layout,
            VisibleWords visible,
            long headline,
            long site,
            long literalSite) {}

    public TemplatePass(TemplateIndex index, String dropLabel, TextModelScorer textScorer) {
        this.index = index;
        this.dropLabel = dropLabel;
        this.textScorer = textScorer;
    }

    @Override
    public void run(UnitTable table) {
        table.setSeparatedRanges(Map.of());
        Article article = table.source();
        long site = table.settings().site();
        long literalSite = table.settings().literalSite();
        if (article == null
                || !index.covers(site, literalSite)
                || table.filteredTopic().status() == Topic.Status.OFF_TOPIC) {
            return;
        }
        keys.open(Entities.decode(table.settings().title()));
        Source source = new Source(
                article, table.layout(), new VisibleWords(article), keys.key(Match.WORDS), site, literalSite);
        List<SourceRange> ranges = contentRanges(table, article);
        Map<SourceRange, Unit> separated = new HashMap<>();
        for (int first = 0, end; first < ranges.size(); first = end) {
            Unit unit = table.get(ranges.get(first).unit());
            end = first + 1;
            while (end < ranges.size() && ranges.get(end).unit() == unit.index) {
                end++;
            }
            Template template = find(unit, source, ranges.subList(first, end));
            if (template != null) {
                apply(template, unit);
            } else if (end - first > 1 && table.layout() != null && !unit.isTable) {
                dropLooseLines(unit, source, ranges.subList(first, end), separated);
            }
        }
        table.setSeparatedRanges(separated);
        applyToDividedLines(table, source, ranges);
        keys.open(""); // releases the text
    }

    private static List<SourceRange> contentRanges(UnitTable table, Article article) {
        UnitLayout layout = table.layout();
        if (layout != null) {
            return layout.ranges().stream()
                    .filter(range -> range.role() == Role.CONTENT)
                    .toList();
        }
        return article.paragraphs().stream()
                .map(line -> range(line, table.ofLine(line.index())))
                .toList();
    }

    private static SourceRange range(Paragraph line, Unit unit) {
        return new SourceRange(line.index(), line.start(), line.end(), Role.CONTENT, unit.index);
    }

    /** Drops matching lines at the edges of a unit. Labels lack punctuation, so they are often joined with a paragraph. */
    private void dropLooseLines(Unit unit, Source source, List<SourceRange> ranges, Map<SourceRange, Unit> separated) {
        Predicate<SourceRange> matches =
                range -> isPlainLine(source, range) && find(unit, source, List.of(range)) != null;
        for (SourceRange range : LooseLines.of(source.article.text(), ranges, matches)) {
            Unit own = Unit.outsideTable(textScorer);
            own.adopt(unit);
            apply(Objects.requireNonNull(find(unit, source, List.of(range))), own);
            separated.put(range, own);
        }
    }

    /** Tests for a whole line without Markdown syntax, whose removal cannot leave half a link. */
    private static boolean isPlainLine(Source source, SourceRange range) {
        Paragraph line = source.article.paragraphs().get(range.line());
        return range.start() == line.start()
                && range.end() == line.end()
                && source.visible.of(range.start(), range.end()).length() == line.length();
    }

    /** Applies the template for a whole line to all its segments, unless one of them continues on another line. */
    private void applyToDividedLines(UnitTable table, Source source, List<SourceRange> ranges) {
        for (int first = 0, end; first < ranges.size(); first = end) {
            Paragraph line = source.article.paragraphs().get(ranges.get(first).line());
            Unit best = table.get(ranges.get(first).unit());
            for (end = first + 1; end < ranges.size() && ranges.get(end).line() == line.index(); end++) {
                best = Unit.moreLikeStory(best, table.get(ranges.get(end).unit()));
            }
            if (end - first == 1 || continuesUnit(ranges, first) || continuesUnit(ranges, end)) {
                continue;
            }
            Template template = find(best, source, List.of(range(line, best)));
            for (int i = first; template != null && i < end; i++) {
                apply(template, table.get(ranges.get(i).unit()));
            }
        }
    }

    private static boolean continuesUnit(List<SourceRange> ranges, int range) {
        return range > 0
                && range < ranges.size()
                && ranges.get(range).unit() == ranges.get(range - 1).unit();
    }

    /** Returns a template that keeps any of the ranges, or else the first of those that drop all of them, or null. */
    private @Nullable Template find(Unit unit, Source source, List<SourceRange> ranges) {
        if (unit.decision == Decision.DROP && (unit.basis == Basis.SUBJECT || unit.basis == Basis.ERROR_PAGE)) {
            return null;
        }
        Template dropping = null;
        boolean allDropped = true;
        for (SourceRange range : ranges) {
            List<TemplateKeys> forms = open(source, range);
            TemplateKeys text = forms.getLast();
            Predicate<Template> mayDrop = found -> score(unit) >= found.minScore()
                    && (isDroppedAnyway(unit, source) || extent.covers(found, text, end(source, range)));
            Template template = index.find(source.site, source.literalSite, forms, mayDrop);
            if (template != null && template.action() == Action.KEEP) {
                return template;
            }
            // An article's own headline recurs as a teaser in other articles.
            allDropped &= template != null && text.key(Match.WORDS) != source.headline;
            dropping = dropping == null ? template : dropping;
        }
        return allDropped ? dropping : null;
    }

    /** A unit that is tied to a neighbour may still stay with it. */
    private static boolean isDroppedAnyway(Unit unit, Source source) {
        return unit.decision == Decision.DROP && !isTied(source, unit.index) && !isTied(source, unit.index + 1);
    }

    private static boolean isTied(Source source, int unit) {
        return source.layout != null && source.layout.tied().get(unit);
    }

    private static End end(Source source, SourceRange range) {
        Paragraph line = source.article.paragraphs().get(range.line());
        if (range.start() == line.start() && range.end() == line.end()) {
            return source.article.paragraphs().size() > 1 ? End.LINE : End.SEGMENT;
        }
        UnitLayout layout = source.layout;
        if (layout == null || !isTied(source, range.unit() + 1)) {
            return End.SEGMENT;
        }
        Segment segment = layout.segments().get(range.unit());
        return segment.after().lineBreak() - segment.inside().lineBreak() < CLEAR_LEAD ? End.DOUBTFUL : End.SEGMENT;
    }

    /** Opens the forms of a range, the text that a reader sees last. Templates of version 0.4.0 hold Markdown source. */
    private List<TemplateKeys> open(Source source, SourceRange range) {
        keys.open(source.article.text(), range.start(), range.end());
        String visible = source.visible.of(range.start(), range.end());
        String decoded = Entities.decode(visible);
        List<TemplateKeys> forms = new ArrayList<>(3);
        forms.add(keys);
        if (visible.length() < range.end() - range.start()) {
            visibleKeys.open(visible);
            forms.add(visibleKeys);
        }
        if (decoded.length() < visible.length()) {
            decodedKeys.open(ParagraphSplitter.trim(decoded));
            forms.add(decodedKeys);
        }
        return forms;
    }

    private void apply(Template template, Unit unit) {
        List<String> labels = unit.prediction.labels();
        double spam = logOdds(template, score(unit));
        UnitScores scores = new UnitScores(textScorer);
        TemplateScorer scorer =
                new TemplateScorer(OutputLayer.logistic(labels), template, spamLabel(unit) == 1 ? spam : -spam);
        scores.compute(scorer, unit.index);
        unit.prediction.set(scores, ArticleTopic.NONE);
        unit.basis = Basis.TEMPLATE;
        unit.decide(template.action() == Action.DROP ? Decision.DROP : Decision.KEEP, DecisionCause.TEMPLATE);
    }

    /** Returns the log-odds of spam. A template that drops a line despite a low probability was edited by hand. */
    private static double logOdds(Template template, double score) {
        if (template.action() == Action.KEEP) {
            return -CERTAIN;
        }
        double probability = template.probability() > 0.5 ? Math.max(template.probability(), score) : 1;
        return Math.min(CERTAIN, StrictMath.log(probability / (1 - probability)));
    }

    /** A template needs evidence from the line itself, rather than from the ending that it is in. */
    private double score(Unit unit) {
        if (RuleScorer.isEnding(unit.prediction.scores().scorer()) && !unit.prediction.isDecidedByTopic()) {
            return unit.scores.probability();
        }
        return unit.prediction.probabilities()[spamLabel(unit)];
    }

    /** The markup model's labels need not include the text model's, but its second one is always spam. */
    private int spamLabel(Unit unit) {
        return unit.prediction.labels().getFirst().equals(dropLabel) ? 0 : 1;
    }
}
