package org.parasift.train.fit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A trainer and its settings. The built-in solvers are written as {@code name(setting=value,…)}, for example {@code
 * logistic(epochs=5)}; {@link #parse} reads that form and {@code toString} writes it. Omitted settings have their
 * default values.
 */
public sealed interface TrainerSpec {
    /** The default of {@link SolverTrainer}: logistic regression with 5 epochs. */
    TrainerSpec USUAL = new Logistic(5, 1.0, 0.1);

    /**
     * Multinomial logistic regression, trained by stochastic gradient descent with AdaGrad.
     *
     * @param epochs the number of passes over the rows, at least 1
     * @param rate the initial learning rate, positive
     * @param epsilon the constant that AdaGrad adds to its denominator, positive
     */
    record Logistic(int epochs, double rate, double epsilon) implements TrainerSpec {
        /**
         * Checks the settings.
         *
         * @param epochs at least 1
         * @param rate a positive number
         * @param epsilon a positive number
         */
        public Logistic {
            require(epochs >= 1, "epochs", epochs, "at least 1");
            require(rate > 0 && Double.isFinite(rate), "rate", rate, "a positive number");
            require(epsilon > 0 && Double.isFinite(epsilon), "epsilon", epsilon, "a positive number");
        }

        @Override
        public String toString() {
            return "logistic(epochs=" + epochs + ",epsilon=" + epsilon + ",rate=" + rate + ")";
        }
    }

    /**
     * A one-vs-rest linear classifier with L2 regularization, as in LibLinear.
     *
     * @param loss the loss function; the margins of an SVM are scaled to probabilities on held-out folds
     * @param cost the inverse regularization strength, positive
     * @param eps the stopping tolerance, positive
     * @param balanced whether to weight rows in inverse proportion to the frequency of their label
     */
    record LibLinear(Loss loss, double cost, double eps, boolean balanced) implements TrainerSpec {
        /** The loss function. */
        public enum Loss {
            /** The loss of logistic regression. */
            LOGISTIC,
            /** The squared hinge loss of a support vector machine. */
            SVM
        }

        /**
         * Checks the settings.
         *
         * @param loss the loss function
         * @param cost a positive number
         * @param eps a positive number
         * @param balanced whether to weight rows by label
         */
        public LibLinear {
            require(cost > 0 && Double.isFinite(cost), "cost", cost, "a positive number");
            require(eps > 0 && Double.isFinite(eps), "eps", eps, "a positive number");
        }

        @Override
        public String toString() {
            return "liblinear(balanced=" + (balanced ? "yes" : "no") + ",cost=" + cost + ",eps=" + eps + ",loss="
                    + loss.name().toLowerCase(Locale.ROOT) + ")";
        }
    }

    /**
     * Multinomial naive Bayes with uniform priors.
     *
     * @param alpha the additive smoothing constant, positive
     */
    record NaiveBayes(double alpha) implements TrainerSpec {
        /**
         * Checks the setting.
         *
         * @param alpha a positive number
         */
        public NaiveBayes {
            require(alpha > 0 && Double.isFinite(alpha), "alpha", alpha, "a positive number");
        }

        @Override
        public String toString() {
            return "naive-bayes(alpha=" + alpha + ")";
        }
    }

    /**
     * Any Tribuo trainer, as an alternative to the built-in solvers. It uses the seed of its own configuration.
     * {@link #parse} cannot read its {@code toString}.
     *
     * @param config the trainer
     */
    record Tribuo(TrainerConfig config) implements TrainerSpec {
        @Override
        public String toString() {
            return config.toString();
        }
    }

    /**
     * Parses a solver and its settings, such as {@code liblinear(loss=svm,cost=0.3)}.
     *
     * @param text the name of a solver, with or without settings
     * @return the solver
     * @throws IllegalArgumentException if the name, a setting or a value is invalid
     */
    static TrainerSpec parse(String text) {
        int bracket = text.indexOf('(');
        String name = bracket < 0 ? text : text.substring(0, bracket);
        SolverSettings settings = new SolverSettings(text, bracket);
        TrainerSpec spec = switch (name) {
            case "logistic" ->
                new Logistic(
                        settings.parsed("epochs", 5, Integer::valueOf, "a whole number"),
                        settings.number("rate", 1.0),
                        settings.number("epsilon", 0.1));
            case "liblinear" ->
                new LibLinear(
                        settings.one("loss", Map.of("logistic", LibLinear.Loss.LOGISTIC, "svm", LibLinear.Loss.SVM)),
                        settings.number("cost", 1.0),
                        settings.number("eps", 0.01),
                        settings.one("balanced", Map.of("no", false, "yes", true)));
            case "naive-bayes" -> new NaiveBayes(settings.number("alpha", 1.0));
            default ->
                throw new IllegalArgumentException(
                        "trainer '" + name + "' (expected logistic, liblinear or naive-bayes)");
        };
        settings.requireAllUsed();
        return spec;
    }

    /**
     * Parses a grid such as {@code liblinear(loss=svm,cost=0.3|1)} into all combinations, the last setting varying
     * fastest.
     *
     * @param text a solver whose settings may have several values
     * @return one solver per combination
     * @throws IllegalArgumentException if the name, a setting or a value is invalid
     */
    static List<TrainerSpec> parseAll(String text) {
        int bar = text.indexOf('|');
        if (bar < 0) {
            return List.of(parse(text));
        }
        int begin = text.lastIndexOf('=', bar) + 1;
        if (begin == 0) {
            throw new IllegalArgumentException("trainer '" + text + "' (expected | between the values of a setting)");
        }
        int end = begin;
        while (end < text.length() && text.charAt(end) != ',' && text.charAt(end) != ')') {
            end++;
        }
        List<TrainerSpec> all = new ArrayList<>();
        for (String value : text.substring(begin, end).split("\\|", -1)) {
            all.addAll(parseAll(text.substring(0, begin) + value + text.substring(end)));
        }
        return List.copyOf(all);
    }

    private static void require(boolean holds, String setting, Object value, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("setting " + setting + "=" + value + " (expected " + expected + ")");
        }
    }
}
