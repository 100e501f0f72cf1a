/**
 * Protects story text that a score takes for spam. Internal: may change in any release.
 *
 * <p>Start with {@code Safeguard}, which is the table of all safeguards. Their conditions are the methods of a {@code Suspect},
 * which reads the {@code StoryForm} of its article and the {@code Reading} of its own words. {@code Safeguards} applies the
 * table for a pass, and returns a {@code Protection}. {@code Wordlist} loads all words from the resource {@code words.txt}.
 *
 * <p>{@code SetApart} reads markup, {@code Caption} finds the captions of images, and {@code NoticeWording} recognizes the error
 * messages and prompts that no safeguard should keep.
 */
@NullMarked
package org.parasift.classify.internal.parts.safeguard;

import org.jspecify.annotations.NullMarked;
