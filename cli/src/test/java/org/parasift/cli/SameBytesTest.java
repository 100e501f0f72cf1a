package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the program writes and says depends on its input alone: not on the language, the digits or the hour of the machine. */
@Tag("slow")
class SameBytesTest {
    private static final String[] COMMANDS = {
        "train SEEDS -o model/parasift.psm",
        "classify SEEDS -m model/parasift.psm",
        "classify SEEDS -m model/parasift.psm --to jsonl --threads 3",
        "classify SEEDS -m model/parasift.psm --to text",
        "clean SEEDS -m model/parasift.psm --to jsonl --removed removed.jsonl -o clean.jsonl --threads 2",
        "explain SEEDS -m model/parasift.psm",
        "evaluate SEEDS -m model/parasift.psm --json scores.json --report scores.html",
        "tune SEEDS -m model/parasift.psm --cost fp=3,fn=1 --anyway -o tuned.psm",
        "inspect model/parasift.psm",
        "classify --no-such-option",
        "clean nothing.txt",
    };

    @TempDir
    Path folder;

    @Test
    void inEveryLocaleAndTimeZone() throws IOException {
        Map<String, String> usual = everything(Locale.ROOT, "UTC");
        assertThat(usual).hasSizeGreaterThan(2 * COMMANDS.length);
        String[][] places = {
            {"tr-TR", "Europe/Istanbul"},
            {"ar-EG-u-nu-arab", "Pacific/Chatham"},
            {"th-TH-u-ca-buddhist-nu-thai", "Asia/Kolkata"}
        };
        for (String[] place : places) {
            Map<String, String> here = everything(Locale.forLanguageTag(place[0]), place[1]);
            usual.forEach((what, text) ->
                    assertThat(here.get(what)).as("%s in %s", what, place[0]).isEqualTo(text));
        }
    }

    /** All that the commands give: output, messages and files. */
    private Map<String, String> everything(Locale locale, String zone) throws IOException {
        Locale usual = Locale.getDefault();
        TimeZone hour = TimeZone.getDefault();
        // Lines are wrapped by the length of their paths, so all folders have names of one length.
        Path here = Files.createDirectory(folder.resolve(locale.toLanguageTag().substring(0, 2)));
        Map<String, String> all = new TreeMap<>();
        try {
            Locale.setDefault(locale);
            TimeZone.setDefault(TimeZone.getTimeZone(zone));
            for (String command : COMMANDS) {
                String[] words = command.split(" ", -1);
                for (int i = 1; i < words.length; i++) {
                    boolean file = words[i].contains(".") && !words[i].startsWith("-");
                    words[i] = words[i].equals("SEEDS")
                            ? Run.SEEDS.toString()
                            : file ? here.resolve(words[i]).toString() : words[i];
                }
                Run run = Run.in(here, "", (Object[]) words);
                all.put(command + ": output", run.code() + run.out().replace(here.toString(), ""));
                all.put(command + ": messages", run.err().replace(here.toString(), ""));
            }
        } finally {
            Locale.setDefault(usual);
            TimeZone.setDefault(hour);
        }
        try (var files = Files.walk(here)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String bytes = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
                all.put(here.relativize(file).toString(), bytes.replace(here.toString(), ""));
            }
        }
        return all;
    }
}
