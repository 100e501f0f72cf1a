/**
 * Parses recipes and compiles them to extractors. Start with {@code Recipe}, then {@code Extractor}.
 *
 * <p>{@code ClauseSplitter} divides a recipe's text, {@code RecipeParser} interprets the clauses, and {@code FamilySyntax} lists the
 * families. {@code DocumentFrequencies} learns an IDF from texts.
 */
@NullMarked
package org.parasift.features.internal.recipe;

import org.jspecify.annotations.NullMarked;
