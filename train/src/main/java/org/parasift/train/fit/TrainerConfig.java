package org.parasift.train.fit;

import com.oracle.labs.mlrg.olcut.config.ConfigurationData;
import com.oracle.labs.mlrg.olcut.config.ConfigurationManager;
import com.oracle.labs.mlrg.olcut.config.json.JsonConfigFactory;
import com.oracle.labs.mlrg.olcut.config.property.ListProperty;
import com.oracle.labs.mlrg.olcut.config.property.Property;
import com.oracle.labs.mlrg.olcut.config.property.SimpleProperty;
import java.net.MalformedURLException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import libsvm.svm;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.tribuo.Provenances;
import org.parasift.train.internal.tribuo.XGBoostLibrary;
import org.tribuo.Dataset;
import org.tribuo.Model;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;
import org.tribuo.provenance.TrainerProvenance;

/**
 * A Tribuo classification trainer described by an OLCUT configuration file in XML or JSON. The trainer is the component
 * named {@code trainer}, or else the only trainer that no other component refers to. Immutable and thread-safe.
 *
 * <p>Reading a configuration instantiates the classes it names and can load other files. Read only files that you trust.
 *
 * <p>Creating an instance turns off the loggers {@code org.tribuo} and {@code com.oracle.labs.mlrg.olcut}, unless you
 * have set their levels.
 */
public final class TrainerConfig {
    private static final String DEFAULT_NAME = "trainer";

    /** Held here because {@code java.util.logging} forgets the level of a logger that nothing refers to. */
    private static final List<Logger> LOGGERS =
            List.of(Logger.getLogger("org.tribuo"), Logger.getLogger("com.oracle.labs.mlrg.olcut"));

    private final String source;

    /** The source without directories. */
    private final String name;

    private final Supplier<Trainer<Label>> trainers;
    private final Trainer<Label> prototype;

    private TrainerConfig(String source, String name, Supplier<Trainer<Label>> trainers) {
        this.source = source;
        this.name = name;
        this.trainers = trainers;
        try {
            this.prototype = trainers.get();
        } catch (NoClassDefFoundError e) {
            if (String.valueOf(e.getMessage()).startsWith("ml/dmlc/")) {
                XGBoostLibrary.require();
            }
            throw e;
        }
    }

    /**
     * Wraps a factory of trainers. Each model gets a new trainer, so that folds can be trained in parallel.
     *
     * @param name a short description of the settings, for messages and the model's manifest
     * @param trainers creates a trainer, with the same settings in each call
     * @return the configuration
     */
    public static TrainerConfig of(String name, Supplier<Trainer<Label>> trainers) {
        silenceLogging();
        return new TrainerConfig(name, name, trainers);
    }

    /**
     * Wraps a trainer that a program has created. It fits one model at a time, each from an invocation count of 0.
     *
     * @param trainer the trainer
     * @return the configuration
     */
    public static TrainerConfig of(Trainer<Label> trainer) {
        Objects.requireNonNull(trainer, "trainer");
        return of("instance", () -> trainer);
    }

    /**
     * Reads and checks an {@code .xml} or {@code .json} file, which is read again for each call of {@link #train}.
     *
     * @param file the configuration file
     * @return the configuration
     * @throws InputException if the file is missing or malformed, or does not describe exactly one trainer
     * @throws java.io.UncheckedIOException if the trainer needs the optional dependency XGBoost, and that is missing
     */
    public static TrainerConfig read(Path file) {
        if (!Files.isRegularFile(file) || !file.toString().matches("(?s).*\\.(xml|json)")) {
            String found = Files.exists(file) ? "unsupported file type" : "no such file";
            throw invalid(file, found, "an OLCUT configuration ending in .xml or .json");
        }
        silenceLogging();
        ConfigurationManager.addFileFormatFactory(new JsonConfigFactory());
        try (ConfigurationManager manager = open(file)) {
            String component = findTrainer(file, manager);
            return new TrainerConfig(file.toString(), file.getFileName().toString(), () -> newTrainer(file, component));
        }
    }

    /** Tribuo and OLCUT log every epoch, and print a stack trace before they throw. Any level that is already set stays. */
    private static void silenceLogging() {
        LOGGERS.stream().filter(logger -> logger.getLevel() == null).forEach(logger -> logger.setLevel(Level.OFF));
    }

    private static ConfigurationManager open(Path file) {
        try {
            // OLCUT splits its argument at commas.
            return new ConfigurationManager(file.toUri().toURL().toString().replace(",", "%2C"));
        } catch (MalformedURLException | RuntimeException e) {
            throw failure(file.toString(), "cannot parse", e, "an OLCUT configuration");
        }
    }

    private static String findTrainer(Path file, ConfigurationManager manager) {
        SortedSet<String> trainers = new TreeSet<>();
        Set<String> referenced = new TreeSet<>();
        for (String name : new TreeSet<>(manager.getComponentNames())) {
            ConfigurationData data = manager.getConfigurationData(name).orElseThrow();
            if (Trainer.class.isAssignableFrom(type(file, data))) {
                trainers.add(name);
            }
            data.getProperties().forEach((key, value) -> referenced.addAll(values(file, name + "." + key, value)));
        }
        if (trainers.contains(DEFAULT_NAME)) {
            return DEFAULT_NAME;
        }
        trainers.removeAll(referenced);
        if (trainers.size() != 1) {
            String found = trainers.isEmpty() ? "no trainer" : "several trainers: " + String.join(", ", trainers);
            throw invalid(file, found, "one component of type org.tribuo.Trainer, or one named '" + DEFAULT_NAME + "'");
        }
        return trainers.getFirst();
    }

    private static Class<?> type(Path file, ConfigurationData data) {
        try {
            return Class.forName(String.valueOf(data.getClassName()), false, TrainerConfig.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            String found = "component '" + data.getName() + "' has the unknown type " + data.getClassName();
            throw invalid(file, found, "the full name of a class on the class path");
        }
    }

    /** OLCUT reads a JSON number or boolean as null, and would then silently use the default. */
    private static List<String> values(Path file, String name, Property property) {
        List<SimpleProperty> items = switch (property) {
            case SimpleProperty simple -> List.of(simple);
            case ListProperty list -> list.getSimpleList();
            default -> List.of();
        };
        List<String> values = new ArrayList<>();
        for (SimpleProperty item : items) {
            if (item.getValue() == null) {
                throw invalid(file, "property " + name + " is not a string", "a quoted value, such as \"5\"");
            }
            values.add(item.getValue());
        }
        return values;
    }

    @SuppressWarnings("unchecked") // the type of output is erased; a trainer of another type fails in train()
    private static Trainer<Label> newTrainer(Path file, String component) {
        try (ConfigurationManager manager = open(file)) {
            return (Trainer<Label>) manager.lookup(component);
        } catch (RuntimeException e) {
            throw failure(
                    file.toString(), "cannot create '" + component + "'", e, "properties that the class supports");
        }
    }

    /**
     * Trains a model. The result does not depend on earlier calls.
     *
     * @param dataset the labelled examples
     * @return the trained model
     * @throws InputException if the trainer rejects the data or its settings
     */
    public Model<Label> train(Dataset<Label> dataset) {
        if (Provenances.uses(prototype, "org.tribuo.classification.xgboost.")) {
            XGBoostLibrary.require();
        }
        svm.svm_set_print_string_function(progress -> {}); // LibSVM writes to standard output
        Trainer<Label> trainer = trainers.get();
        try {
            // A trainer from a program serves all folds, and its random numbers depend on its earlier calls.
            synchronized (trainer) {
                reset(trainer);
                return trainer.train(dataset);
            }
        } catch (RuntimeException e) {
            throw failure(source, "training failed", e, "a classification trainer and settings that suit the data");
        }
    }

    /** Resets the invocation counts of a trainer and of an ensemble's members, which only its configuration exposes. */
    private static void reset(Trainer<?> trainer) {
        resetOwnCount(trainer);
        if (trainer.getProvenance().getConfiguredParameters().values().stream()
                .anyMatch(TrainerProvenance.class::isInstance)) {
            try (ConfigurationManager manager = new ConfigurationManager()) {
                manager.importConfigurable(trainer, DEFAULT_NAME);
                manager.lookupAll(Trainer.class).forEach(TrainerConfig::resetOwnCount);
            }
        }
    }

    private static void resetOwnCount(Trainer<?> trainer) {
        if (trainer.getInvocationCount() != 0) {
            trainer.setInvocationCount(0);
        }
    }

    /** {@return a trainer with these settings, for inspection; use {@link #train} to train} */
    public Trainer<Label> prototype() {
        return prototype;
    }

    /** {@return the path of the configuration file, or a description of the settings if there is none} */
    public String source() {
        return source;
    }

    private static InputException failure(String source, String action, Exception cause, String expected) {
        List<String> messages = new ArrayList<>();
        for (Throwable link = cause; link != null; link = link.getCause()) {
            String text = link.getMessage() == null ? link.getClass().getSimpleName() : link.getMessage();
            String line = text.lines().findFirst().orElse("").replaceAll("(\\w+\\.)+\\w+(Exception|Error): ", "");
            if (messages.stream().noneMatch(earlier -> earlier.contains(line))) {
                messages.add(line);
            }
        }
        return new InputException(source, 0, action + ": " + String.join(": ", messages), expected, cause);
    }

    private static InputException invalid(Path file, String found, String expected) {
        return new InputException(file.toString(), 0, found, expected);
    }

    /** Returns the trainer's class and the file name, without directories. */
    @Override
    public String toString() {
        return prototype.getClass().getSimpleName() + "(" + name + ")";
    }
}
