package org.parasift.io.internal.press.article;

import java.util.ArrayList;
import java.util.List;

/** Tells a user's prose from the lines that a database puts around its articles. */
public final class CoverPage {
    private CoverPage() {}

    /** Selects the prose on a cover page, including the wrapped lines that lead up to the end of a sentence. */
    public static List<ExportLine> proseIn(List<ExportLine> cover) {
        List<ExportLine> prose = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < cover.size(); i++) {
            if (i > 0 && !cover.get(i).continues(cover.get(i - 1))) {
                start = i;
            }
            if (ExportLines.isForeignProse(cover.get(i).text(), cover.get(start).text())) {
                prose.addAll(cover.subList(start, i + 1));
                start = i + 1;
            }
        }
        return prose;
    }
}
