package org.parasift.train.fit;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Turns off the logs of Tribuo and OLCUT, which report every epoch and print a stack trace before they throw. */
final class TribuoLogging {
    /** {@code java.util.logging} forgets the level of a logger that nothing refers to. */
    private static final List<Logger> LOGGERS =
            List.of(Logger.getLogger("org.tribuo"), Logger.getLogger("com.oracle.labs.mlrg.olcut"));

    private TribuoLogging() {}

    /** Leaves a level that the application has set unchanged. */
    static void silence() {
        for (Logger logger : LOGGERS) {
            if (logger.getLevel() == null) {
                logger.setLevel(Level.OFF);
            }
        }
    }
}
