package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.parasift.io.internal.cleaning.InPlaceLog;

/** The command that {@code clean} prints after a run in place. */
class UndoArgumentsTest {

    @Test
    void aNameThatLooksLikeAnOptionGetsAFolder() {
        assertThat(RestoreCommand.undoing(new InPlaceLog(Path.of("-a.txt"), Path.of("@log"))))
                .containsExactly("restore", "./-a.txt", "-o", "./-a.txt", "--removed", "./@log");
    }
}
