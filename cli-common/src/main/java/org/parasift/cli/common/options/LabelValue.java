package org.parasift.cli.common.options;

import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The value of an option that is written as {@code LABEL=NUMBER}.
 *
 * @param label as the user spelled it; empty if the option has only a number
 */
public record LabelValue(String label, double value) {

    /** A label with a probability: {@code sport=0.8}. */
    public static final class Threshold implements ITypeConverter<LabelValue> {
        @Override
        public LabelValue convert(String value) {
            String advice = "; a number alone suits --drop-threshold and --topic-threshold";
            return parse(requireLabel(value, advice), new OptionValues.Probability()::convert);
        }
    }

    /** A label with a fraction strictly between 0 and 1. */
    public static final class Share implements ITypeConverter<LabelValue> {
        @Override
        public LabelValue convert(String value) {
            return parse(requireLabel(value, ""), new OptionValues.Share()::convert);
        }
    }

    /** Such a fraction, with or without a label. */
    public static final class ShareOfAny implements ITypeConverter<LabelValue> {
        @Override
        public LabelValue convert(String value) {
            return parse(value.contains("=") ? requireLabel(value, "") : value, new OptionValues.Share()::convert);
        }
    }

    private static String requireLabel(String value, String advice) {
        if (value.lastIndexOf('=') < 1) {
            throw new TypeConversionException(
                    "'" + value + "' (expected LABEL=NUMBER, such as sport=0.8" + advice + ")");
        }
        return value;
    }

    /** A label may contain {@code =} itself. */
    private static LabelValue parse(String value, Function<String, Double> number) {
        int sign = value.lastIndexOf('=');
        return new LabelValue(value.substring(0, Math.max(0, sign)), number.apply(value.substring(sign + 1)));
    }
}
