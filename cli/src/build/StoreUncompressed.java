import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Stores one entry of a jar uncompressed, and copies the others as they are. The arguments are the jar and the entry.
 *
 * <p>The entry's size and CRC must precede its data, or a streaming reader cannot find its end. The JDK's zip file system writes
 * them after it.
 */
final class StoreUncompressed {
    private StoreUncompressed() {}

    public static void main(String[] args) throws IOException {
        Path jar = Path.of(args[0]);
        Path partial = Path.of(jar + ".partial");
        try (ZipFile in = ZipFile.builder().setPath(jar).get();
                ZipArchiveOutputStream out = new ZipArchiveOutputStream(partial)) {
            for (ZipArchiveEntry entry : Collections.list(in.getEntriesInPhysicalOrder())) {
                if (entry.getName().equals(args[1])) {
                    ZipArchiveEntry stored = new ZipArchiveEntry(entry);
                    stored.setMethod(ZipArchiveEntry.STORED);
                    stored.setCompressedSize(entry.getSize());
                    out.addRawArchiveEntry(stored, in.getInputStream(entry));
                } else {
                    out.addRawArchiveEntry(entry, in.getRawInputStream(entry));
                }
            }
        }
        Files.move(partial, jar, StandardCopyOption.ATOMIC_MOVE);
    }
}
