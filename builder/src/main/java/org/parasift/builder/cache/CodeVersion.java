package org.parasift.builder.cache;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.train.internal.text.Hashes;

/**
 * Identifies the training code by a hash of its class files and resources, so that no edit needs a version number raised
 * by hand.
 */
final class CodeVersion {
    /** One file from each module or library that takes part in training, by which its jar or folder is found. */
    private static final List<String> LANDMARKS = List.of(
            "org/parasift/text/Article.class",
            "org/parasift/features/FeatureRecipe.class",
            "org/parasift/classify/Model.class",
            "org/parasift/io/ArticleIO.class",
            "org/parasift/train/Training.class",
            "org/parasift/builder/training/BuiltInTraining.class",
            "META-INF/parasift/vectors/multilingual-1.bin",
            "de/bwaldvogel/liblinear/Linear.class",
            "ml/dmlc/xgboost4j/java/XGBoost.class",
            "org/jsoup/Jsoup.class",
            "org/tribuo/Model.class");

    private static final List<String> HASHED = List.of(
            "org/parasift",
            "META-INF/parasift",
            "de/bwaldvogel",
            "ml/dmlc",
            "xgboost4j-version.properties",
            "org/jsoup",
            "org/tribuo");

    /** The commands, the measurements, the trained models, and the files whose relevant content is part of each stage's inputs. */
    private static final Pattern IGNORED =
            Pattern.compile("org/parasift/(cli|bench|spark|builder/(bench|command|development|measures))/.*"
                    + "|.*/(news\\.psm|markup.*\\.psm|(built-in|training)\\.properties|training-data\\.csv)");

    private static @Nullable String current;

    private CodeVersion() {}

    /** Returns the version of the running code and platform. It is computed on the first call. */
    static synchronized String current() throws IOException {
        if (current == null) {
            Set<Path> locations = new LinkedHashSet<>();
            for (String landmark : LANDMARKS) {
                locations.add(locate(landmark));
            }
            current = hash(locations) + ", Java " + Runtime.version().feature() + ", " + System.getProperty("os.name")
                    + " " + System.getProperty("os.arch");
        }
        return current;
    }

    /** Returns the jar or class folder that contains a resource. */
    static Path locate(String resource) throws IOException {
        URL url = CodeVersion.class.getResource("/" + resource);
        if (url == null) {
            throw new IOException("cannot use the cache, because the class path lacks " + resource);
        }
        try {
            if (url.openConnection() instanceof JarURLConnection jar) {
                return Path.of(jar.getJarFileURL().toURI());
            }
            return Path.of(url.toURI()
                    .resolve("./" + "../".repeat(Path.of(resource).getNameCount() - 1)));
        } catch (URISyntaxException e) {
            throw new IOException("cannot use the cache, because " + url + " is not a file", e);
        }
    }

    /** Hashes the training code in jars and class folders, however it is divided among them. */
    static String hash(Set<Path> locations) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        for (Path location : locations) {
            if (Files.isDirectory(location)) {
                addFiles(location, hashes);
                continue;
            }
            try (FileSystem jar = FileSystems.newFileSystem(location)) {
                addFiles(jar.getPath("/"), hashes);
            }
        }
        return Hashes.sha256(hashes.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void addFiles(Path root, SortedMap<String, String> hashes) throws IOException {
        for (Path start :
                HASHED.stream().map(root::resolve).filter(Files::exists).toList()) {
            try (Stream<Path> walk = Files.walk(start)) {
                for (Path file : walk.filter(Files::isRegularFile).toList()) {
                    String name = root.relativize(file).toString().replace('\\', '/');
                    if (!IGNORED.matcher(name).matches()) {
                        hashes.put(name, Hashes.sha256(Files.readAllBytes(file)));
                    }
                }
            }
        }
    }
}
