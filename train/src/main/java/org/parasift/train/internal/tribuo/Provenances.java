package org.parasift.train.internal.tribuo;

import com.oracle.labs.mlrg.olcut.provenance.ConfiguredObjectProvenance;
import com.oracle.labs.mlrg.olcut.provenance.ListProvenance;
import com.oracle.labs.mlrg.olcut.provenance.MapProvenance;
import com.oracle.labs.mlrg.olcut.provenance.PrimitiveProvenance;
import com.oracle.labs.mlrg.olcut.provenance.Provenance;
import com.oracle.labs.mlrg.olcut.provenance.primitives.FileProvenance;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tribuo.Model;
import org.tribuo.Trainer;
import org.tribuo.Tribuo;
import org.tribuo.provenance.DatasetProvenance;
import org.tribuo.provenance.ModelProvenance;
import org.tribuo.provenance.TrainerProvenance;

/** Converts the provenance that Tribuo records for a trained model to manifest entries. */
public final class Provenances {
    private Provenances() {}

    /**
     * Returns a new map with the Tribuo version, the model class, the size of the data set, and the trainer's class and
     * settings, under keys such as {@code provenance.trainer.optimiser.epsilon}. Training time, platform and
     * directories are omitted, so the entries are the same on every machine.
     */
    public static SortedMap<String, String> of(Model<?> model) {
        ModelProvenance provenance = model.getProvenance();
        DatasetProvenance dataset = provenance.getDatasetProvenance();
        return of(
                provenance.getClassName(),
                provenance.getTrainerProvenance(),
                dataset.getNumExamples(),
                dataset.getNumFeatures(),
                dataset.getNumOutputs());
    }

    /** Returns the entries of {@link #of(Model)} from their values. */
    public static SortedMap<String, String> of(
            String modelClass, TrainerProvenance trainer, int examples, int features, int outputs) {
        SortedMap<String, String> entries = new TreeMap<>();
        entries.put("version.tribuo", Tribuo.VERSION);
        entries.put("provenance.model", modelClass);
        entries.put("provenance.dataset.examples", Integer.toString(examples));
        entries.put("provenance.dataset.features", Integer.toString(features));
        entries.put("provenance.dataset.outputs", Integer.toString(outputs));
        flatten("provenance.trainer", trainer, entries);
        return entries;
    }

    /** Returns the settings of a trainer by name; nested ones have dotted names. */
    public static Map<String, String> settings(Trainer<?> trainer) {
        Map<String, String> settings = new TreeMap<>();
        trainer.getProvenance().getConfiguredParameters().forEach((name, value) -> flatten(name, value, settings));
        return settings;
    }

    /** Returns whether the class name of a trainer, or of a member of its ensemble, starts with a prefix. */
    public static boolean uses(Trainer<?> trainer, String classPrefix) {
        return trainer.getClass().getName().startsWith(classPrefix)
                || settings(trainer).values().stream().anyMatch(value -> value.startsWith(classPrefix));
    }

    private static void flatten(String key, Provenance provenance, Map<String, String> into) {
        switch (provenance) {
            case ConfiguredObjectProvenance object -> {
                into.put(key, object.getClassName());
                object.getConfiguredParameters().forEach((name, value) -> flatten(key + "." + name, value, into));
            }
            case MapProvenance<?> map -> map.getMap().forEach((name, value) -> flatten(key + "." + name, value, into));
            case ListProvenance<?> list -> {
                for (int i = 0; i < list.getList().size(); i++) {
                    flatten(key + "." + i, list.getList().get(i), into);
                }
            }
            case FileProvenance file -> into.put(key, file.getValue().getName());
            case PrimitiveProvenance<?> primitive -> into.put(key, String.valueOf(primitive.getValue()));
            case null, default -> {}
        }
    }
}
