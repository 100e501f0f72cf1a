package org.parasift.io.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.classify.internal.file.Destination;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.IoMessages;

/**
 * The files of a folder that are to be replaced with their {@linkplain StagedFiles staged content}. The plan is on disk from before
 * the first replacement until after the last, so a later run can finish it.
 *
 * @param command describes the run that staged the content
 */
public record ReplacementPlan(Path folder, String command, List<StagedFile> files) {
    /** Returns the plan of a run that was interrupted while it replaced files. */
    public static Optional<ReplacementPlan> interrupted(Path folder) throws IOException {
        List<String> lines = StagingFolder.lines(new StagingFolder(folder).plan());
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new ReplacementPlan(folder, lines.getFirst(), StagingFolder.files(lines)));
    }

    /** Returns whether an interrupted run has replaced only some files of a folder. */
    public static boolean isInterrupted(Path folder) {
        return Files.exists(new StagingFolder(folder).plan());
    }

    /** Returns whether a run with this command made the plan. */
    public boolean isOf(String other) {
        return command.equals(StagingFolder.oneLine(other));
    }

    /** Returns the folder that holds the plan and the new content. */
    public Path stagingFolder() {
        return new StagingFolder(folder).path();
    }

    /** Returns whether {@code restore} made this plan, rather than {@code clean}. */
    public boolean isRestore() {
        return command.startsWith("restore ");
    }

    /** Says how to finish this plan. */
    public Phrase remedy() {
        return isRestore()
                ? Phrase.of("repeat the restore command")
                : Phrase.of("add ").plus(Setting.RESUME);
    }

    /** Replaces the files and deletes the staged content. A file that has been edited since is left alone, and reported. */
    public void apply() throws IOException {
        StagingFolder staging = new StagingFolder(folder);
        if (!files.isEmpty() && !Files.exists(staging.plan())) {
            write(staging.plan());
        }
        Set<Path> folders = new HashSet<>();
        List<String> edited = new ArrayList<>();
        for (StagedFile file : files) {
            Path name = folder.resolve(file.name());
            try {
                Path target = Destination.linked(name);
                folders.add(FileReplacement.folderOf(target));
                if (!replace(file, staging.content(file), target)) {
                    edited.add(name.toString());
                }
            } catch (IOException e) {
                String reason = IoMessages.of(name.toString(), e);
                Problem problem = Problem.of(reason + "; only some files were replaced")
                        .withRemedy(Phrase.of("fix this and ").plus(remedy()));
                throw new ProblemException(problem, e);
            }
        }
        folders.forEach(FileReplacement::flushFolder);
        staging.delete();
        if (!edited.isEmpty()) {
            String more = edited.size() > 1 ? " and " + (edited.size() - 1) + " more" : "";
            throw new IOException(edited.getFirst() + more + ": changed during the run, and therefore not replaced");
        }
    }

    private void write(Path plan) throws IOException {
        AtomicFile.writeToDisk(plan, out -> {
            OutputStream lines = new BufferedOutputStream(out);
            lines.write(command.getBytes(UTF_8));
            for (StagedFile file : files) {
                lines.write(file.line().getBytes(UTF_8));
            }
            lines.flush();
        });
        FileReplacement.flushFolder(folder);
    }

    /** Replaces a file unless an interrupted run has done so. Returns false if the file has been edited. */
    private static boolean replace(StagedFile file, Path content, Path target) throws IOException {
        if (!Files.exists(content)) {
            return true;
        }
        String current = FileChecksum.of(target);
        if (!current.equals(file.before())) {
            return current.equals(file.after());
        }
        Path parent = FileReplacement.folderOf(target);
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        try {
            FileReplacement.replace(content, target);
        } catch (AtomicMoveNotSupportedException e) { // a link or subfolder leads to another file system
            AtomicFile.writeToDisk(target, out -> Files.copy(content, out));
        }
        return true;
    }
}
