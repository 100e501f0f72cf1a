/**
 * Errors and warnings as values. Internal: may change in any release. Start with {@code Problem}, whose remedy is a
 * {@code Phrase} that mentions {@code Setting}s. Each front end has a {@code Wording}, which names those settings.
 */
@NullMarked
package org.parasift.io.internal.problem;

import org.jspecify.annotations.NullMarked;
