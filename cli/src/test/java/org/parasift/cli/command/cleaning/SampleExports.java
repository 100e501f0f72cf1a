package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds synthetic exports in the layout of classic Nexis. */
final class SampleExports {
    static final String TALKS =
            "Envoys of both governments met in Geneva on Monday to discuss a ceasefire at the border.";
    static final String MATCH = """
            The striker scored twice in the second half as Rovers beat United 3-1 in the cup final on Saturday.
            The coach praised his goalkeeper, who saved a penalty, and said the team can now win the league.
            Rovers play their last match of the football season at home, where they are unbeaten in ten games.""";
    static final String EXPORT = article("Talks resume", TALKS, "DIPLOMACY") + article("Rovers win", MATCH, "SOCCER");

    private SampleExports() {}

    /** Writes an export as HTML, text or RTF, depending on the suffix. */
    static Path write(Path root, String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        if (name.endsWith(".html")) {
            return Files.writeString(
                    file, "<html><p>" + text.replace("\n\n", "<p>").replace("\n", "<br>") + "</html>");
        }
        return Files.writeString(file, name.endsWith(".txt") ? text : rtf(text));
    }

    static String article(String headline, String body, String subject) {
        return String.join(
                "\n\n",
                "1 of 2 DOCUMENTS",
                "The Courier",
                "March 4, 2031",
                headline,
                "LENGTH: 9 words",
                "BODY: " + body,
                "SUBJECT: " + subject,
                "LOAD-DATE: March 9, 2031\n");
    }

    static List<String> linesOf(String text) {
        return text.lines().filter(line -> !line.isBlank()).toList();
    }

    static String rtf(String text) {
        return "{\\rtf1 " + text.replace("\n", "\\par ") + "}";
    }
}
