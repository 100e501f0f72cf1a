package org.parasift.builder.measures;

import java.util.List;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.internal.markup.LabelledPage;

/** Divides the sites of the labelled web pages into cross-validation folds. */
public final class PageFolds {
    public static final int COUNT = 4;

    private PageFolds() {}

    /** Returns whether a page is in the first fold, whose sites must not inform features or settings. */
    public static boolean isHeldOut(LabelledPage page) {
        return page.fold(COUNT) == 0;
    }

    /** Returns whether a site's pages are held out. The fold does not depend on their content. */
    public static boolean isHeldOut(String site) {
        return isHeldOut(new LabelledPage("", site, "", HtmlText.page("", ""), "", List.of(), List.of()));
    }
}
