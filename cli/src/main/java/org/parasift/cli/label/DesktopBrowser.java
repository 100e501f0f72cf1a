package org.parasift.cli.label;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Opens the user's default browser. */
public final class DesktopBrowser {
    private DesktopBrowser() {}

    /** Returns whether there is a desktop on which a browser could open. */
    public static boolean isAvailable() {
        return !command().isEmpty();
    }

    /** Opens an address on an {@linkplain #isAvailable available} desktop. A failure may be reported later, on another thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // the program may run as long as the browser
    public static void open(String address, Runnable onFailure) {
        try {
            new ProcessBuilder(Stream.concat(command().stream(), Stream.of(address))
                            .toList())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .thenAccept(opener -> {
                        if (opener.exitValue() != 0) {
                            onFailure.run();
                        }
                    });
        } catch (IOException e) {
            onFailure.run();
        }
    }

    private static List<String> command() {
        String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        if (system.startsWith("windows")) {
            return List.of("rundll32", "url.dll,FileProtocolHandler");
        }
        if (system.startsWith("mac")) {
            return List.of("open");
        }
        Map<String, String> environment = System.getenv();
        if (!environment.containsKey("DISPLAY") && !environment.containsKey("WAYLAND_DISPLAY")) {
            return List.of();
        }
        // xdg-open may start the browser as its child, which Ctrl-C would close unless it has a session of its own.
        return system.startsWith("linux") ? List.of("setsid", "xdg-open") : List.of("xdg-open");
    }
}
