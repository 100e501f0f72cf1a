/**
 * Adapts a news model to one site. Start with {@link org.parasift.train.internal.adapt.Adaptation}.
 * {@link org.parasift.train.internal.adapt.SiteAdapter} finds recurring lines and fine-tunes the model, and
 * {@link org.parasift.train.internal.adapt.LabellingOrder} selects the articles to label first.
 */
@NullMarked
package org.parasift.train.internal.adapt;

import org.jspecify.annotations.NullMarked;
