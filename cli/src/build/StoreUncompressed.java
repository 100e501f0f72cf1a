import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.Map;

/** Stores one entry of a jar uncompressed, and leaves the others as they are. The arguments are the jar and the entry. */
final class StoreUncompressed {
    private StoreUncompressed() {}

    public static void main(String[] args) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(args[0]), Map.of("noCompression", true))) {
            Path entry = jar.getPath(args[1]);
            byte[] contents = Files.readAllBytes(entry);
            FileTime time = Files.getLastModifiedTime(entry);
            Files.delete(entry);
            Files.write(entry, contents);
            // The access and creation times are stored too, and would differ between builds.
            Files.getFileAttributeView(entry, BasicFileAttributeView.class).setTimes(time, time, time);
        }
    }
}
