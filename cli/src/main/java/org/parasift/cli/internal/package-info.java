/** Messages about site templates that several commands and the Spark job share. Internal: not part of the API. */
@NullMarked
package org.parasift.cli.internal;

import org.jspecify.annotations.NullMarked;
