package org.parasift.classify;

/**
 * Says how much a word speaks for a label; see {@link ParagraphClassifier#strongestWords}.
 *
 * @param word the word in lower case, or a few adjacent words with spaces between them
 * @param effect a positive amount of the label's score, by which the words of one model can be compared
 */
public record WordEffect(String word, double effect) {}
