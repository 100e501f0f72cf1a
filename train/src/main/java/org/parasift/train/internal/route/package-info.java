/**
 * The ways to train a model. Internal: may change in any release. Start with {@code Routes}, which selects one {@code Route}:
 *
 * <ul>
 *   <li>{@code ScratchRoute} selects the settings of a model from scratch, and trains it.
 *   <li>{@code ArticleTuningRoute} fine-tunes on articles, and {@code TextTuningRoute} on single texts.
 *   <li>{@code TopicRoute} corrects only the topic filter.
 *   <li>{@code MultiLabelRoute} trains with several labels per text.
 *   <li>{@code TribuoRoute} trains a model that stays in Tribuo's format.
 *   <li>{@code SiteRoute} adapts a model to a site, and {@code LabellingRoute} does so for the labelling page.
 * </ul>
 *
 * <p>{@code Routes} also starts the training of a user's own topic, and of a model for web pages.
 */
@NullMarked
package org.parasift.train.internal.route;

import org.jspecify.annotations.NullMarked;
