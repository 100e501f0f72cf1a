package org.parasift.classify.internal.text.markdown;

/**
 * What follows the text of a link or image.
 *
 * @param end the offset after the target
 * @param destination the address
 * @param definition the index of the definition's block, or -1 for a target in parentheses
 */
record Target(int end, String destination, int definition) {}
