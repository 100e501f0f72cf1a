package org.parasift.classify.internal.unit;

/** One step of a prediction. It reads and writes the table of a whole article, and calls no other pass. */
@FunctionalInterface
public interface Pass {
    /** A step that a model does not have. */
    Pass SKIP = new Pass() {
        @Override
        public void run(UnitTable table) {
            // The table's initial values apply.
        }
    };

    /** Runs the step on all units. */
    void run(UnitTable table);
}
