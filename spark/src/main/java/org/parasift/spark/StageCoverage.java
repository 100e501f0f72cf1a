package org.parasift.spark;

import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.execution.QueryExecution;
import org.apache.spark.sql.util.ExecutionListenerManager;
import org.apache.spark.sql.util.QueryExecutionListener;
import org.apache.spark.util.AccumulatorV2;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.internal.template.SiteMatches;
import org.parasift.io.internal.template.TemplateSites;

/**
 * Counts the sites of the texts that a pipeline stage or SQL function classifies, and warns on the driver if a template file
 * does not fit them. Evaluation is lazy and a task sees only some sites, so the check follows each query. Thread-safe.
 */
final class StageCoverage extends AccumulatorV2<ArticleSite, SiteMatches> {
    private static final long serialVersionUID = 1;
    private static final System.Logger LOG = System.getLogger(ParagraphTransformer.class.getName());

    private final HashSet<String> sites;
    private SiteMatches matches = new SiteMatches();

    private StageCoverage(Set<String> sites) {
        this.sites = new HashSet<>(sites);
    }

    /** Creates a counter for functions without a template file. */
    static StageCoverage none(SparkSession spark) {
        return registered(Set.of(), spark);
    }

    /** Creates a counter whose warnings are logged after the first query of the session that gives any. */
    static StageCoverage of(String file, TemplateSites coverage, SparkSession spark) {
        StageCoverage counter = registered(coverage.sites(), spark);
        if (!coverage.sites().isEmpty()) {
            ExecutionListenerManager listeners = spark.listenerManager();
            listeners.register(new Check(file, coverage, new WeakReference<>(counter), listeners));
        }
        return counter;
    }

    private static StageCoverage registered(Set<String> sites, SparkSession spark) {
        StageCoverage counter = new StageCoverage(sites);
        spark.sparkContext().register(counter);
        return counter;
    }

    /** Logs a warning about a template file. */
    static void warn(String message) {
        LOG.log(Level.WARNING, message);
    }

    @Override
    public synchronized void add(ArticleSite site) {
        matches.add(site, sites);
    }

    @Override
    public void merge(AccumulatorV2<ArticleSite, SiteMatches> other) {
        SiteMatches more = other.value();
        synchronized (this) {
            matches.addAll(more);
        }
    }

    @Override
    public synchronized SiteMatches value() {
        SiteMatches copy = new SiteMatches();
        copy.addAll(matches);
        return copy;
    }

    @Override
    public synchronized boolean isZero() {
        return matches.matching() == 0
                && matches.withoutSite() == 0
                && matches.otherSite().isEmpty();
    }

    @Override
    public synchronized void reset() {
        matches = new SiteMatches();
    }

    @Override
    public StageCoverage copy() {
        StageCoverage copy = new StageCoverage(sites);
        copy.merge(this);
        return copy;
    }

    /** Removes itself once it has warned, or once no plan or function uses the counter. */
    private record Check(
            String file,
            TemplateSites coverage,
            WeakReference<StageCoverage> counter,
            ExecutionListenerManager listeners)
            implements QueryExecutionListener {
        @Override
        public void onSuccess(String action, QueryExecution query, long nanos) {
            StageCoverage counted = counter.get();
            List<String> warnings = counted == null ? List.of() : coverage.warnings(counted.value());
            warnings.forEach(warning -> warn(file + ": " + warning));
            if (counted == null || !warnings.isEmpty()) {
                listeners.unregister(this);
            }
        }

        @Override
        public void onFailure(String action, QueryExecution query, Exception cause) {
            // A failed query has seen only part of its input.
        }
    }
}
