/**
 * Features of the blocks of a web page, in any language.
 *
 * <p>Start with {@code BlockFeatures}. It reads a {@code PageTree} through {@code BlockText} and {@code BlockLayout}.
 * {@code StoryParts} finds the headline, standfirst and captions.
 */
@NullMarked
package org.parasift.classify.internal.markup;

import org.jspecify.annotations.NullMarked;
