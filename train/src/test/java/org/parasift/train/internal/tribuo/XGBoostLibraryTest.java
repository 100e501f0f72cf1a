package org.parasift.train.internal.tribuo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XGBoostLibraryTest {
    @ParameterizedTest
    @CsvSource({"Linux, libgomp1", "Mac OS X, brew install libomp", "Windows 11, vcomp140.dll"})
    void messageNamesTheRemedyAndTheRootCauseInOneLine(String os, String remedy) {
        Throwable cause = new UnsatisfiedLinkError("/tmp/libxgboost4j123.so: OpenMP not found\n  Referenced from: x");
        assertThat(XGBoostLibrary.describe(os, "aarch64", new ExceptionInInitializerError(cause)))
                .contains(os + " aarch64", remedy)
                .endsWith("cause: OpenMP not found");
    }
}
