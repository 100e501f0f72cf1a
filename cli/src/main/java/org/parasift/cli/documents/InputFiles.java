package org.parasift.cli.documents;

/**
 * Names inputs in messages.
 *
 * @deprecated Use {@link org.parasift.io.ArticleIO}.
 */
@Deprecated(since = "0.2.0")
public final class InputFiles {
    private InputFiles() {}

    public static String shown(String name) {
        return org.parasift.io.internal.read.InputFiles.shown(name);
    }
}
