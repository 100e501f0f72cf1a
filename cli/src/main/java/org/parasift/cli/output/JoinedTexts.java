package org.parasift.cli.output;

/**
 * Joins consecutive texts.
 *
 * @deprecated Use {@link org.parasift.io.ArticleIO}.
 */
@Deprecated(since = "0.2.0")
public final class JoinedTexts {
    private final org.parasift.io.internal.write.JoinedTexts delegate;

    public JoinedTexts(boolean first, boolean lineOpen) {
        delegate = new org.parasift.io.internal.write.JoinedTexts(first, lineOpen);
    }

    public String next(String text) {
        return delegate.next(text);
    }
}
