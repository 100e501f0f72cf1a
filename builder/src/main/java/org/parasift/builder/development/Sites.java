package org.parasift.builder.development;

import java.util.Map;
import java.util.stream.Collectors;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.data.SamplingUnits;

/** Groups articles by site for resampling. */
final class Sites {
    private Sites() {}

    /**
     * Returns one unit per site, merging sites that share a near-duplicate article. Unlike {@link SamplingUnits#of},
     * it never falls back to articles: an interval over one site's articles would look like one over many sites.
     *
     * @throws InputException if a row has no site
     */
    static SamplingUnits of(Corpus corpus) {
        for (Example row : corpus.examples()) {
            if (row.site().isEmpty()) {
                String article = Quoting.quote(row.article().id());
                throw new InputException(corpus.file(), row.line(), "no site for article " + article, "a site name");
            }
        }
        SamplingUnits units = SamplingUnits.of(corpus);
        if (units.name().equals("site")) {
            return units;
        }
        Map<String, Integer> oneSite = units.unitOf().keySet().stream().collect(Collectors.toMap(id -> id, id -> 0));
        return new SamplingUnits("site", oneSite);
    }
}
