package org.parasift.testing;

import java.util.Locale;
import org.junit.jupiter.api.Assumptions;

/** Skips tests where the native library of zstd-jni cannot be loaded. In CI they fail instead. */
public final class ZstdAssumption {
    private ZstdAssumption() {}

    public static void assumeZstd() {
        try {
            Class.forName("com.github.luben.zstd.Zstd"); // by name, because not every module has it
        } catch (ClassNotFoundException | LinkageError e) {
            Assumptions.assumeTrue(System.getenv("CI") != null, "zstd's native library cannot be loaded: " + e);
        }
    }

    /** Requires the library only if a file name or command line names a zstd file. */
    public static void assumeZstdFor(String name) {
        if (name.toLowerCase(Locale.ROOT).contains(".zst")) {
            assumeZstd();
        }
    }
}
