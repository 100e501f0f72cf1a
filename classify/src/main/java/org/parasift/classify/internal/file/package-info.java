/**
 * Replaces files. Internal: may change in any release.
 *
 * <p>Start with {@code FileReplacement}, through which every output is put in place. {@code Destination} tells files from
 * pipes, devices and descriptors, and {@code FileAccess} keeps owners and permissions. The package is in this module because
 * {@code ModelFile} needs it.
 */
@NullMarked
package org.parasift.classify.internal.file;

import org.jspecify.annotations.NullMarked;
