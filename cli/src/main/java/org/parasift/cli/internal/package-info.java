/** Code that several commands share and that is not API: {@link org.parasift.cli.internal.TemplateCoverage}. */
@NullMarked
package org.parasift.cli.internal;

import org.jspecify.annotations.NullMarked;
