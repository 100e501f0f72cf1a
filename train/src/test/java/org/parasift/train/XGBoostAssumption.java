package org.parasift.train;

import org.junit.jupiter.api.Assumptions;
import org.parasift.train.internal.tribuo.XGBoostLibrary;

/** Guards tests that train trees. */
public final class XGBoostAssumption {
    private XGBoostAssumption() {}

    /** Skips the test if the native library cannot be loaded, or fails it if the variable {@code CI} is set. */
    public static void assumeXGBoost() {
        if (System.getenv("CI") == null) {
            XGBoostLibrary.problem().ifPresent(Assumptions::abort);
        }
        XGBoostLibrary.require();
    }
}
