package org.parasift.classify.internal.parts.network;

import java.io.IOException;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * Says which steps around a network apply. A network that was calibrated without a step is loaded with that step off.
 *
 * @param cleansOtherLanguages false if text that is not English is to be kept whole
 * @param decodesEntities whether HTML entities are scored as their characters
 * @param protectsShortItems whether the rules for short items and captions apply
 */
public record NetworkSwitches(boolean cleansOtherLanguages, boolean decodesEntities, boolean protectsShortItems) {
    /** The switches of a newly trained network. */
    public static final NetworkSwitches ALL = new NetworkSwitches(true, true, true);

    /** The file stores the last two switches as one number, the generation. */
    private static final int BOTH_OFF = 1;

    private static final int BOTH_ON = 2;

    public NetworkSwitches {
        if (decodesEntities != protectsShortItems) {
            throw new IllegalArgumentException("a model file cannot switch entities and short items separately");
        }
    }

    /** Reads the start of the section {@code NETW}. */
    public static NetworkSwitches read(ModelReader from) {
        int generation = from.readInt("network generation");
        if (generation != BOTH_OFF && generation != BOTH_ON) {
            throw new ModelFormatException("network generation " + generation + " is unknown to this version");
        }
        boolean on = generation == BOTH_ON;
        return new NetworkSwitches(from.readChoice(2, "network languages") == 1, on, on);
    }

    public void write(ModelWriter to) throws IOException {
        to.writeInt(decodesEntities ? BOTH_ON : BOTH_OFF);
        to.writeBoolean(cleansOtherLanguages);
    }

    public NetworkSwitches keepingOtherLanguages() {
        return new NetworkSwitches(false, decodesEntities, protectsShortItems);
    }
}
