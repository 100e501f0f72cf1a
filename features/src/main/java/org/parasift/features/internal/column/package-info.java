/**
 * Features from the other columns of a user's table. Start with {@code FeatureColumn}, which learns how to read a column and
 * converts its cells. {@code Cells} normalizes them.
 */
@NullMarked
package org.parasift.features.internal.column;

import org.jspecify.annotations.NullMarked;
