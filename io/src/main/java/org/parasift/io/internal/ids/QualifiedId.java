package org.parasift.io.internal.ids;

/**
 * An id that several records have, with the position of one of them, as in {@code 17#july:3}.
 *
 * @param own the id in the input
 * @param position the id that the record would have without one of its own
 * @param isFirstInFolder whether no earlier record in the same input folder has the id
 */
public record QualifiedId(String own, String position, boolean isFirstInFolder) {
    /** Returns the id that names only this record. */
    public String id() {
        return own + "#" + position.replace("#", "%23");
    }
}
