package org.parasift.features.internal.encoder;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the folder of a model's encoder. Only the hash decides whether a folder is the right one. */
final class EncoderSearch {
    private static final String NAME_IT =
            "name its folder with --encoder DIR; in Java and Python, pass the folder to load";

    /** Longer endings of the stored path are not tried, except for the whole path. */
    private static final int MAX_DEPTH = 8;

    private EncoderSearch() {}

    /**
     * Returns the path that a model stores. A relative one stays relative, so that the model's bytes do not depend on the working
     * directory. It ends with the folder's name, even if it was given as a dot.
     */
    static String storedPath(Path folder) {
        Path absolute = folder.toAbsolutePath().normalize();
        Path name = absolute.getFileName();
        Path named =
                name == null ? absolute : folder.resolve("..").resolve(name).normalize();
        return named.toString().replace(File.separatorChar, '/');
    }

    /**
     * Lists the folders where the encoder may be. Each ending of its stored path is tried in the model's folder and in those above
     * it, which finds an encoder that has moved together with the model. The stored path and the working directory follow.
     */
    static List<Path> likelyFolders(EncoderReference encoder, @Nullable Path model) {
        List<String> names = Stream.of(encoder.folder().split("[/\\\\]", -1))
                .filter(name -> !name.isEmpty())
                .toList();
        List<String> endings = IntStream.rangeClosed(1, names.size())
                .filter(depth -> depth <= MAX_DEPTH || depth == names.size())
                .mapToObj(depth -> String.join("/", names.subList(names.size() - depth, names.size())))
                .toList();
        List<File> folders = new ArrayList<>();
        if (model != null) {
            for (File base = new File(model.toAbsolutePath().normalize().toString()).getParentFile();
                    base != null;
                    base = base.getParentFile()) {
                for (String ending : endings) {
                    folders.add(new File(base, ending));
                }
            }
        }
        // Only a local path is followed. Windows would contact the server of one like //server/share.
        if (encoder.folder().matches("([A-Za-z]:)?/[^/\\\\?].*")) {
            folders.add(new File(encoder.folder()));
        }
        endings.forEach(ending -> folders.add(new File(ending).getAbsoluteFile()));
        return folders.stream()
                .distinct()
                .filter(File::isDirectory)
                .map(File::toPath)
                .toList();
    }

    /** Returns the first of the folders that holds the encoder. Otherwise, reports what is wrong with the first of them. */
    static EncoderRuntime.Folder find(EncoderReference encoder, List<Path> folders, EncoderRuntime runtime) {
        List<EncoderException> failures = new ArrayList<>();
        for (Path folder : folders) {
            try {
                EncoderRuntime.Folder found = runtime.readStored(folder, encoder.graph(), encoder.hash());
                if (found.hash().equals(encoder.hash())) {
                    return found;
                }
                failures.add(different(encoder, found));
            } catch (EncoderException e) {
                failures.add(e);
            }
        }
        throw failures.isEmpty() ? missing(encoder) : failures.getFirst();
    }

    private static EncoderException different(EncoderReference encoder, EncoderRuntime.Folder found) {
        return new EncoderException(
                found.path() + " is a different or damaged encoder: its hash is "
                        + EncoderReference.shortened(found.hash()) + ", but the model was trained with "
                        + described(encoder),
                "download that encoder again, or " + NAME_IT);
    }

    private static EncoderException missing(EncoderReference encoder) {
        return new EncoderException(
                "the model's encoder " + described(encoder) + ", was not found in " + encoder.folder(),
                "put it next to the model file, or " + NAME_IT);
    }

    private static String described(EncoderReference encoder) {
        return encoder.name() + ", file " + encoder.graph() + ", hash " + EncoderReference.shortened(encoder.hash());
    }
}
