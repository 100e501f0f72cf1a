package org.parasift.cli.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.io.internal.template.TemplateOverrides;

class TemplateOverridesTest {
    private static final String TEASER = "Read also: talks resume in the capital";
    private static final String OTHER_TEASER = "Read also: rebels take the port";

    @Test
    void aWiderRowOfTheFileReplacesALearnedOne() {
        Template learned = row("a", TEASER, Match.WORDS, Action.DROP);
        assertThat(added(row("", OTHER_TEASER, Match.PREFIX, Action.KEEP), learned))
                .isEmpty();
        assertThat(added(row("a", OTHER_TEASER, Match.PREFIX, Action.AUTO), learned))
                .containsExactly(learned);
    }

    @Test
    void aNarrowerRowForEverySiteBecomesAnExceptionOnTheLearnedSite() {
        Template learned = row("a", TEASER, Match.PREFIX, Action.DROP);
        assertThat(added(row("", OTHER_TEASER, Match.WORDS, Action.KEEP), learned))
                .containsExactly(learned, row("a", OTHER_TEASER, Match.WORDS, Action.KEEP));
    }

    private static Template row(String site, String line, Match match, Action action) {
        return new Template(site, line, match, action, 0, 0, 0, 0);
    }

    private static List<Template> added(Template file, Template learned) {
        return TemplateOverrides.learnedUnder(SiteTemplates.of(List.of(file)), SiteTemplates.of(List.of(learned)))
                .list();
    }
}
