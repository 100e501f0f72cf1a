/**
 * Replaces files. Internal: may change in any release.
 *
 * <p>Start with {@code FileReplacement}, through which every output is put in place. {@code Destination} tells files from
 * pipes, devices and descriptors, which {@code DirectOutput} writes. {@code FileAccess} keeps owners and permissions, and {@code
 * InputPermissions} finds those for a file that quotes private input. The package is in this module because {@code ModelFile} needs it.
 */
@NullMarked
package org.parasift.classify.internal.file;

import org.jspecify.annotations.NullMarked;
