/**
 * Extracts one vector for a whole article, for the topic model. Start with {@code ArticleWords}.
 */
@NullMarked
package org.parasift.features.internal.topic;

import org.jspecify.annotations.NullMarked;
