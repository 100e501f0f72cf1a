import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** An alias of {@code ./parasift bench release --start-up LAUNCHER...}. Run it from the project folder. */
final class Start {
    private Start() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("./parasift", "bench", "release", "--start-up"));
        command.addAll(List.of(args));
        System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
    }
}
