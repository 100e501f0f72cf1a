package org.parasift.classify.internal.text.markdown;

import java.util.List;
import java.util.SplittableRandom;

/** Generates short documents that are dense in Markdown syntax, both well-formed and broken. */
final class RandomMarkdown {
    private static final List<String> CONTAINERS = List.of(
            ">", "> ", "> ", "- ", "- ", "* ", "+ ", "-", "1. ", "2. ", "1) ", "10.  ", " ", "  ", "  ", "   ", "\t");
    private static final List<String> LINES = List.of(
            "",
            "",
            "",
            "---",
            "===",
            "-",
            "***",
            "_ _ _",
            "```",
            "````",
            "~~~",
            "``` java",
            "# ",
            "## ",
            "####### ",
            "[a]: /u",
            "[B]: <v> 't'",
            "[a b]:",
            "/w",
            "\"t\"",
            "[ß]: /s (t)",
            "a | b",
            "| a | b |",
            "-|-",
            "|:--|--:|",
            "a | b\n--- | ---",
            "|a|\n|-|",
            "|a|b|c|\n|-|-|-|\n",
            "[a]: /u\n",
            "[a]:",
            "[a]: /u '");
    private static final List<String> INLINES = List.of(
            "a",
            "b",
            "word",
            "SS",
            "1",
            "é",
            "中",
            "😀",
            "€",
            " ",
            " ",
            " ",
            "  ",
            "\t",
            "\u00A0",
            ".",
            "!",
            ":",
            "-",
            "#",
            " #",
            "*",
            "*",
            "**",
            "***",
            "_",
            "_",
            "__",
            "`",
            "`",
            "``",
            "\\",
            "\\*",
            "\\[",
            "\\\\",
            "[",
            "[",
            "![",
            "]",
            "]",
            "](",
            "](/u)",
            "](/u \"t\")",
            "](<u v>)",
            "](/u-",
            "[a]",
            "[b]",
            "[]",
            "[A  B]",
            "(",
            ")",
            ")",
            "\"",
            "'",
            "<",
            ">",
            "<http://x.y/_a>",
            "<a@b.c>",
            "<ab:",
            "|",
            "\\|");
    private static final List<String> LINE_BREAKS = List.of("\n", "\n", "\n", "\r\n", "\r");

    private RandomMarkdown() {}

    static String document(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        // Few distinct pieces per document, so that they meet their counterparts.
        List<String> inlines = random.ints(random.nextInt(3, 20), 0, INLINES.size())
                .mapToObj(INLINES::get)
                .toList();
        String lineBreak = pick(LINE_BREAKS, random);
        int maxContainers = random.nextInt(4);
        StringBuilder text = new StringBuilder();
        for (int lines = random.nextInt(1, 9); lines > 0; lines--) {
            append(text, CONTAINERS, random.nextInt(maxContainers + 1), random);
            boolean blockSyntax = random.nextBoolean();
            append(text, LINES, blockSyntax ? 1 : 0, random);
            append(text, inlines, blockSyntax && random.nextInt(4) > 0 ? 0 : random.nextInt(12), random);
            text.append(lines > 1 || random.nextBoolean() ? "\n" : "");
        }
        return text.toString().replace("\n", lineBreak);
    }

    private static void append(StringBuilder text, List<String> pieces, int count, SplittableRandom random) {
        for (int i = 0; i < count; i++) {
            text.append(pick(pieces, random));
        }
    }

    private static String pick(List<String> pieces, SplittableRandom random) {
        return pieces.get(random.nextInt(pieces.size()));
    }
}
