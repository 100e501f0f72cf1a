package org.parasift.io.internal.read;

import java.io.IOException;
import java.io.InputStream;

/** Opens a file. */
@FunctionalInterface
public interface FileContent {
    InputStream open() throws IOException;
}
