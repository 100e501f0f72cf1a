package org.parasift.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.RunSmoothing;
import org.parasift.classify.Trees;

/** Tests the warnings of {@link Model}, whose own module cannot read {@code java.logging}. */
@SuppressWarnings("deprecation") // only deprecated calls are ignored
class IgnoredCallsTest {
    @Test
    void callsForTreesLogAWarningWithTheBuiltInModel() {
        Model model = ParagraphClassifier.builtIn().model();
        Trees second = Trees.builder(model.secondColumns(), new double[1]).build();
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger(Model.class.getName());
        log.setFilter(entry -> {
            warnings.add(entry.getLevel() + " " + entry.getMessage());
            return false;
        });
        try {
            assertThat(model.with(new RunSmoothing(1, 0.5))).isSameAs(model);
            assertThat(model.withSecondTrees(second)).isSameAs(model);
        } finally {
            log.setFilter(null);
        }
        assertThat(warnings)
                .map(warning -> warning.replaceFirst(" has no effect.*", ""))
                .containsExactly("WARNING Model.with(RunSmoothing)", "WARNING Model.withSecondTrees");
    }
}
