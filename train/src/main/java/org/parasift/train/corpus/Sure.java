package org.parasift.train.corpus;

/** How certain a row's label is. */
public enum Sure {
    /** The label is unambiguous. */
    YES,
    /** The paragraph mixes classes and has the label of the majority of its words. */
    MIXED,
    /** The label is disputed. The row provides context but is not trained on or scored. */
    NO
}
