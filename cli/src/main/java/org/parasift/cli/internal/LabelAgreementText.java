package org.parasift.cli.internal;

import org.parasift.train.internal.summary.FollowedLabels;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelAgreement;

/** Formats how far a trained model follows its own labels. */
public final class LabelAgreementText {
    private static final String INDENT = "\n          ";

    private LabelAgreementText() {}

    /** Counts the labels that the trained and the starting model follow, and explains those that the trained one misses. */
    public static String of(LabelAgreement trained, LabelAgreement start, String startName) {
        FollowedLabels followed = FollowedLabels.of(trained, start, startName, CleaningLabels.STANDARD);
        StringBuilder text = new StringBuilder("labels    " + followed.counts() + "\n");
        followed.missed()
                .forEach(group -> text.append("missed    " + group.problem() + INDENT + group.advice() + "\n"));
        return text.toString();
    }
}
