package org.parasift.cli.command.help;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** A placeholder for a command that the launcher runs as a separate program, so that help and completion list it. */
public abstract class SeparateProgram implements Callable<Integer> {
    private final Console console;
    private final String answer;

    @Unmatched
    @SuppressWarnings({"UnusedVariable", "MismatchedQueryAndUpdateOfCollection"
    }) // the response is the same for any arguments
    private List<String> asked = new ArrayList<>();

    /** Creates a command that only says how to start its program. */
    SeparateProgram(Console console, String answer) {
        this.console = console;
        this.answer = answer;
    }

    @Override
    public final Integer call() {
        console.complain(answer);
        return ExitCode.WRONG_USAGE;
    }

    /** {@code parasift bench}. */
    @Command(name = "bench", header = "Runs benchmarks and writes reports.", footer = """

                    ./parasift builds and runs the benchmarks as a separate program, bench/target/benchmarks.jar.

                    Examples:
                      ./parasift bench --help
                      ./parasift bench --list""")
    public static final class Bench extends SeparateProgram {
        public Bench(Console console) {
            super(console, "the benchmarks are not in this jar (start them with ./parasift bench)");
        }
    }

    /** {@code parasift spark}. */
    @Command(name = "spark", header = "Classifies and cleans a large corpus on Apache Spark.", footer = """

                    ./parasift builds and runs the job as a separate program, spark/target/parasift-spark.jar.

                    Examples:
                      ./parasift spark --help
                      ./parasift spark crawl/ classified/
                      spark-submit --class org.parasift.spark.ClassifyCorpus parasift-spark.jar hdfs:///in hdfs:///out""")
    public static final class Spark extends SeparateProgram {
        public Spark(Console console) {
            super(console, "Apache Spark is not in this jar (start it with ./parasift spark, or spark-submit)");
        }
    }
}
