/**
 * The jobs that clean, classify and restore files. Internal: not part of the API.
 *
 * <p>Start with {@link CleanJob}. A {@code RecordCleaner} cleans each record, and a {@code StreamSink} or {@code FolderSink} writes it.
 * {@code RecoveryFiles} completes the log and the {@link Rejects} before an input is replaced, and {@link InPlaceLog} names and checks
 * the log of such a run. {@link RestoreJob} undoes it. {@link ClassifyJob} applies the same
 * {@link ArticleRules}, and writes predictions instead. {@code ClientRequest} and {@code ClientBatches} are the protocol of the Python
 * client, which sends its calls as records to one job.
 */
@NullMarked
package org.parasift.io.internal.cleaning;

import org.jspecify.annotations.NullMarked;
