/**
 * The text that {@code explain} prints. Start with {@link org.parasift.cli.internal.explain.ParagraphExplanations};
 * {@code LabelExplanations} does the same for a multi-label model, and {@code ArticleSummary} is the short form for a
 * terminal. All format their scores with a {@code ContributionList}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.internal.explain;

import org.jspecify.annotations.NullMarked;
