package org.parasift.cli.launch;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** The two forms in which Java stores loaded classes. */
enum CacheFormat {
    /** A class data sharing archive, which the Spark job uses. */
    ARCHIVE(".jsa"),

    /** An AOT cache, which also holds linked classes and method profiles. */
    AOT(".aot");

    /**
     * An AOT cache would otherwise hold machine code, which Java before 25.0.5 also runs on a processor that lacks its instructions
     * (JDK-8388703). The cache is written with these options too, so a Java that does not know them gets no cache.
     */
    private static final List<String> PORTABLE_AOT =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");

    private final String suffix;

    CacheFormat(String suffix) {
        this.suffix = suffix;
    }

    String suffix() {
        return suffix;
    }

    /** Returns the options with which a JVM loads the file. */
    List<String> loading(File cache) {
        if (this == ARCHIVE) {
            return List.of("-XX:SharedArchiveFile=" + cache, "-Xshare:auto", "-Xlog:cds*=off:stderr");
        }
        List<String> options = new ArrayList<>(PORTABLE_AOT);
        options.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:aot*=off,cds*=off:stderr"));
        return List.copyOf(options);
    }

    /** Returns the options with which a JVM writes the file as it exits. */
    List<String> writing(File cache) {
        if (this == ARCHIVE) {
            return List.of("-XX:ArchiveClassesAtExit=" + cache);
        }
        List<String> options = new ArrayList<>(PORTABLE_AOT);
        options.add("-XX:AOTCacheOutput=" + cache);
        return List.copyOf(options);
    }

    /**
     * Returns the name for a file's content. It includes the size and checksum, because a damaged cache crashes Java, in some cases
     * even with {@code -XX:+VerifySharedSpaces}.
     */
    String name(String stem, File content) throws IOException {
        CRC32 checksum = new CRC32();
        byte[] block = new byte[1 << 16];
        try (InputStream in = new FileInputStream(content)) {
            for (int count = in.read(block); count >= 0; count = in.read(block)) {
                checksum.update(block, 0, count);
            }
        }
        return stem + "-" + content.length() + "." + checksum.getValue() + suffix;
    }
}
