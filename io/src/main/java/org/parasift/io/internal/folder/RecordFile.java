package org.parasift.io.internal.folder;

import java.util.Optional;

/**
 * A record's file in the output folder.
 *
 * @param path the path relative to the folder
 * @param inPlace whether this is the record's own source, which may be replaced
 * @param obstacle why the source cannot be replaced, if it is in the folder
 */
public record RecordFile(String path, boolean inPlace, Optional<String> obstacle) {}
