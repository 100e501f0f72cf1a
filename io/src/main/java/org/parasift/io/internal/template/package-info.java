/** Code for site templates that the command line and Spark's tasks share. Internal: not part of the API. */
@NullMarked
package org.parasift.io.internal.template;

import org.jspecify.annotations.NullMarked;
