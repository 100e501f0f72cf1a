package org.parasift.io.internal.word;

import java.util.Map;
import java.util.Optional;

/**
 * The signs around a part of an equation (ECMA-376, 22.1) when it is written on one line, as in {@code (1)/(2)} and
 * {@code 10^(6)}.
 */
record EquationPart(String opening, String closing) {
    /** An argument, such as the base of a power or a cell of a matrix. Consecutive ones need a separator. */
    static final EquationPart ARGUMENT = new EquationPart("", "");

    private static final Map<String, EquationPart> BY_NAME = Map.of(
            "e", ARGUMENT,
            "num", new EquationPart("(", ")"),
            "den", new EquationPart("/(", ")"),
            "sup", new EquationPart("^(", ")"),
            "sub", new EquationPart("_(", ")"),
            "lim", new EquationPart("_(", ")"),
            "rad", new EquationPart("√(", ")"),
            "deg", new EquationPart("", "&"),
            "d", new EquationPart("(", ")"));

    /** Returns the part that an element with this local name holds, if it needs signs. */
    static Optional<EquationPart> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }
}
