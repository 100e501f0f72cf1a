package org.parasift.classify.internal.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.math.weights.Calibration;

/** Reads and writes the {@code CALI} section of a model file. */
public final class CalibrationSection {
    private static final int NONE = 0;
    private static final int PLATT = 1;
    private static final int ISOTONIC = 2;
    private static final int PER_LABEL = 3;

    private CalibrationSection() {}

    public static void write(Calibration calibration, ModelWriter to) throws IOException {
        switch (calibration) {
            case Calibration.PerLabel(var curves) -> {
                to.writeByte(PER_LABEL);
                to.writeAll(curves, curve -> write(curve, to));
            }
            case Calibration.Platt(double slope, double intercept) -> {
                to.writeByte(PLATT);
                to.writeDouble(slope);
                to.writeDouble(intercept);
            }
            case Calibration.Isotonic(List<Double> inputs, List<Double> outputs) -> {
                to.writeByte(ISOTONIC);
                to.writeInt(inputs.size());
                for (int i = 0; i < inputs.size(); i++) {
                    to.writeDouble(inputs.get(i));
                    to.writeDouble(outputs.get(i));
                }
            }
            case Calibration.None _ -> to.writeByte(NONE);
        }
    }

    public static Calibration read(ModelReader from) {
        int kind = from.readChoice(PER_LABEL + 1, "calibration");
        return kind == PER_LABEL
                ? new Calibration.PerLabel(
                        from.readList(1, "curves", () -> curve(from.readChoice(PER_LABEL, "curve"), from)))
                : curve(kind, from);
    }

    private static Calibration.Curve curve(int kind, ModelReader from) {
        return switch (kind) {
            case NONE -> Calibration.NONE;
            case PLATT -> new Calibration.Platt(from.readDouble("slope"), from.readDouble("intercept"));
            default -> {
                List<Double> before = new ArrayList<>();
                List<Double> after = new ArrayList<>();
                for (int points = from.readCount(16, "points"); points > 0; points--) {
                    before.add(from.readDouble("point"));
                    after.add(from.readDouble("point"));
                }
                yield new Calibration.Isotonic(before, after);
            }
        };
    }
}
