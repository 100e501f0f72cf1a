package org.parasift.cli.command.training;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.parasift.cli.common.Console;
import org.parasift.cli.output.TrainingText;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.text.Article;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.InputException;

/** Finds the labelled articles that come with the program. */
final class Seeds {
    private Seeds() {}

    /** Locates the seeds: in the folder that the launcher names, in the checkout, or in the program's jar. */
    static Path folder(Console console) throws IOException {
        String named = System.getProperty("parasift.seeds", "");
        Path folder = named.isEmpty() ? console.root().resolve("seeds") : Path.of(named);
        URL bundled = Seeds.class.getResource("/seeds/labels.csv");
        if (Files.exists(folder) || bundled == null || !bundled.getProtocol().equals("jar")) {
            return TrainingText.near(folder);
        }
        URI jar = URI.create(bundled.toString());
        try {
            return FileSystems.newFileSystem(jar, Map.of()).getPath("seeds"); // stays open until the program ends
        } catch (FileSystemAlreadyExistsException e) {
            return FileSystems.getFileSystem(jar).getPath("seeds");
        }
    }

    /** Returns whether some data is the seeds and nothing else. */
    static boolean are(List<Path> data, Console console) throws IOException {
        return data.size() == 1
                && Files.isDirectory(data.getFirst())
                && ProtectedFiles.same(data.getFirst(), folder(console));
    }

    /** Reads the seeds. They only add a warning to training on other data, so unreadable seeds count as none. */
    static List<Article> articles(Console console) {
        try {
            return CorpusReader.readSeeds(folder(console)).articles();
        } catch (IOException | InputException e) {
            return List.of();
        }
    }
}
