package org.parasift.io.internal.ids;

import java.util.Optional;
import java.util.function.Predicate;

/** Decides which records of a reading get a {@link QualifiedId}. */
@FunctionalInterface
public interface IdQualifier {
    /** Leaves every record its own id. */
    IdQualifier NONE = (_, _, _) -> Optional.empty();

    /**
     * Returns the qualified id of the next record if it needs one.
     *
     * @param position the id that the record would have without one of its own
     * @param folder the subfolder of the record's file
     */
    Optional<QualifiedId> qualify(String own, String position, String folder);

    /** Qualifies the selected ids whether or not they repeat, for a reading that sees only a part of the input. */
    static IdQualifier selecting(Predicate<QualifiedId> isSelected) {
        return (own, position, _) ->
                Optional.of(new QualifiedId(own, position, false)).filter(isSelected);
    }
}
