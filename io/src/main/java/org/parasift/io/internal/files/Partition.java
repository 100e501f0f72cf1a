package org.parasift.io.internal.files;

import java.io.File;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The place of a file in a data set that pandas, Spark or DuckDB has partitioned into folders such as {@code site=cnn}.
 *
 * @param folders the folders above the file, with a slash after each name
 */
public record Partition(String folders) {
    private static final String NULL = "__HIVE_DEFAULT_PARTITION__";

    /** Extends a file's subfolder by the partition folders above it, which matters if a shell listed the files. */
    public static Partition of(String file, String subfolder) {
        String[] names = file.replace(File.separatorChar, '/').split("/", -1);
        String folders = subfolder;
        int next = names.length - 1 - subfolder.split("/", -1).length;
        for (; next >= 0 && names[next].indexOf('=') > 0; next--) {
            folders = names[next] + "/" + folders;
        }
        return new Partition(folders);
    }

    /** Returns the value of each partition column, from the outermost folder. */
    public Map<String, @Nullable String> columns() {
        Map<String, @Nullable String> columns = new LinkedHashMap<>();
        for (String name : folders.split("/", -1)) {
            int equals = name.indexOf('=');
            if (equals > 0) {
                String value = name.substring(equals + 1);
                columns.put(decode(name.substring(0, equals)), value.equals(NULL) ? null : decode(value));
            }
        }
        return columns;
    }

    private static String decode(String name) {
        return URLDecoder.decode(
                name.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
