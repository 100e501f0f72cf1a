package org.parasift.features.internal.encoder;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Finds the optional module: on the class path, or else in the jar that an environment variable names. */
final class EncoderModule {
    private static final String VARIABLE = "PARASIFT_ENCODER_JAR";

    private static final String INSTALL = "set " + VARIABLE + " to encoder/target/parasift-encoder.jar, which"
            + " './mvnw package -Pencoder -DskipTests' builds in a checkout; in a Java project, add the dependency org.parasift:parasift-encoder";

    private static @Nullable EncoderRuntime runtime;

    private EncoderModule() {}

    static synchronized EncoderRuntime runtime() {
        if (runtime == null) {
            runtime = provider(EncoderModule.class.getClassLoader()).orElseGet(() -> fromJar(System.getenv(VARIABLE)));
        }
        return runtime;
    }

    static EncoderRuntime fromJar(@Nullable String name) {
        if (name == null || name.isEmpty()) {
            throw new EncoderException("a sentence encoder requires the optional encoder module", INSTALL);
        }
        String setting = VARIABLE + " is " + name;
        File jar = new File(name);
        if (!jar.isFile()) {
            throw new EncoderException(setting + ", which is not a file", INSTALL);
        }
        try {
            ClassLoader loader =
                    new URLClassLoader(new URL[] {jar.toURI().toURL()}, EncoderModule.class.getClassLoader());
            EncoderRuntime found = provider(loader)
                    .orElseThrow(() -> new EncoderException(setting + ", which is not the encoder module", INSTALL));
            String own = EncoderModule.class.getPackage().getImplementationVersion();
            String other = found.getClass().getPackage().getImplementationVersion();
            if (own != null && !own.equals(other)) {
                throw new EncoderException(setting + ", which has version " + other + ", not " + own, INSTALL);
            }
            return found;
        } catch (MalformedURLException | ServiceConfigurationError | LinkageError e) {
            throw new EncoderException(setting + ", which cannot be loaded: " + e, INSTALL, e);
        }
    }

    private static Optional<EncoderRuntime> provider(ClassLoader loader) {
        return ServiceLoader.load(EncoderRuntime.class, loader).findFirst();
    }
}
