/**
 * Word tokenization. {@link org.parasift.token.Tokenizer} returns a list of {@link org.parasift.token.Token}s or, to avoid
 * allocation, fills a reusable {@link org.parasift.token.Tokens} buffer. {@link org.parasift.token.TokenCursor} iterates over
 * a text of any length.
 *
 * <p>The implementation is easiest to read in this order:
 *
 * <ol>
 *   <li>{@code Tokenizer} and {@code PieceTokenizer} divide the input into pieces.
 *   <li>{@code TextNormalizer} composes accents and removes invisible characters where a piece has any.
 *   <li>{@code Segmenter} finds the tokens of a piece by alternating between two scanners.
 *   <li>{@code BlockScanner}, the fast scanner, handles plain words 64 characters at a time using {@code ScanCode}s.
 *   <li>{@code WordBreakTable} handles everything else. It is a state machine derived from {@code WordBreakRules}, which
 *       states the rules of UAX #29 and two tailorings in terms of {@code WordClass}.
 *   <li>{@code Characters} looks up the class, content and folded form of a character in a file generated from ICU4J.
 *   <li>{@code KindFlags} decides whether a segment is a token, and its kind. {@code TokenHash} and {@code WordHashes} hash it.
 *   <li>{@code Addresses} and {@code Abbreviations} implement the tailorings that operate on tokens.
 *   <li>{@code TextBuffer} and {@code Utf8} convert each input type to characters.
 * </ol>
 */
@NullMarked
package org.parasift.token;

import org.jspecify.annotations.NullMarked;
