/**
 * Adapts a news model to one site. Start with {@link org.parasift.train.adapt.Adaptation}.
 * {@link org.parasift.train.adapt.SiteAdapter} finds recurring lines and fine-tunes the model, and
 * {@link org.parasift.train.adapt.LabellingOrder} selects the articles to label first.
 */
@NullMarked
package org.parasift.train.adapt;

import org.jspecify.annotations.NullMarked;
