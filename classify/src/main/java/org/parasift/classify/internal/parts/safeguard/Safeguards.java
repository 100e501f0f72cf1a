package org.parasift.classify.internal.parts.safeguard;

import java.util.List;
import org.parasift.classify.internal.parts.safeguard.Protection.Kind;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;

/** Applies the table in {@code Safeguard} for a pass. Thread-safe. */
public final class Safeguards {
    private static final List<Safeguard> TABLE = List.of(Safeguard.values());

    private Safeguards() {}

    /** Returns whether any safeguard protects a suspect from a pass. */
    public static boolean protect(Suspect suspect, Guarded pass) {
        for (Safeguard safeguard : TABLE) {
            if (safeguard.protects(suspect, pass)) {
                return true;
            }
        }
        return false;
    }

    /** Combines the penalties of the safeguards that protect a suspect from a pass. */
    public static Protection protection(Suspect suspect, Guarded pass, PassSettings settings) {
        double least = settings.get(PassSetting.MIN_PENALTY);
        double greatest = 0;
        double added = 0;
        Kind kind = Kind.WEAK_EVIDENCE;
        for (Safeguard safeguard : TABLE) {
            if (!safeguard.protects(suspect, pass)) {
                continue;
            }
            Penalty penalty = safeguard.penalty();
            double amount = penalty.amount(settings);
            switch (penalty.combination()) {
                case OVERRIDING -> {
                    return new Protection(penalty.kind(), least, amount);
                }
                case EXACT -> {
                    return new Protection(penalty.kind(), amount, amount);
                }
                case GREATEST -> greatest = Math.max(greatest, amount);
                case ADDED -> added += amount;
            }
            if (amount > 0 && penalty.kind() == Kind.STORY_FORM) {
                kind = Kind.STORY_FORM;
            }
        }
        return greatest + added > 0 ? new Protection(kind, least, greatest + added) : Protection.NONE;
    }
}
