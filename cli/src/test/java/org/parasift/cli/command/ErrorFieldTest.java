package org.parasift.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;

class ErrorFieldTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        "none"                       => false
        "No error."                  => false
        "NO_ERROR"                   => false
        "N/A"                        => false
        "OK"                         => false
        "-"                          => false
        0.0                          => false
        []                           => false
        {"code": 0, "reason": null}  => false
        true                         => true
        -1                           => true
        "no such page"               => true
        "超时"                       => true
        {"code": 0, "reason": "dns"} => true
        """)
    void aMessageFailsOnlyBesideARealError(String error, boolean fails, @TempDir Path root) {
        String json = "{\"error\": " + error + ", \"message\": \"Talks resume\"}\n";
        String csv = "error,message,markdown\n\"" + error.replace("\"", "\"\"") + "\",Talks resume,\n";
        assertThat(Run.in(root, json, "clean", "-", "--from", "jsonl").err().contains("an error response"))
                .isEqualTo(fails);
        assertThat(Run.in(root, csv, "clean", "-", "--from", "csv").err().contains("an error response"))
                .isEqualTo(fails);
    }
}
