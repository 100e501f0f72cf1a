package org.parasift.cli.internal;

import java.util.Locale;
import org.parasift.train.internal.tuning.LabelAgreement;

/** Formats how far a trained model follows its own labels. */
public final class LabelAgreementText {
    private static final String INDENT = "\n          ";

    private LabelAgreementText() {}

    /** Counts the labels that the trained and the starting model follow, and explains those that the trained one misses. */
    public static String of(LabelAgreement trained, LabelAgreement start, String startName) {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "labels    followed: %,d of %,d for spam, %,d of %,d for story (%s: %,d and %,d)\n",
                trained.followed(true),
                trained.labelled(true),
                trained.followed(false),
                trained.labelled(false),
                startName,
                start.followed(true),
                start.followed(false)));
        trained.unfollowed()
                .forEach(group -> text.append("missed    " + group.problem() + INDENT + group.advice() + "\n"));
        return text.toString();
    }
}
