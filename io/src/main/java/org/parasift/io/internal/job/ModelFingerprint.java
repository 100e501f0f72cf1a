package org.parasift.io.internal.job;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.parasift.classify.Model;
import org.parasift.classify.MultiLabelModel;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;

/** Computes a short string that identifies a model with its settings, so that a resumed run can tell if they changed. */
public final class ModelFingerprint {
    private ModelFingerprint() {}

    public static String of(Model given) {
        ModelImpl model = ModelImpl.of(given);
        return checksum(model.manifest() + " " + model.policy() + " "
                + model.metadata().calibration()
                + NewsModel.topicOf(model).map(topic -> " " + topic.threshold()).orElse("")
                + (NewsModel.find(model).filter(NewsModel::cleansOtherLanguages).isPresent() ? " languages" : "")
                + (NetworkModel.find(model)
                                .filter(NetworkModel::removesUnrelated)
                                .isPresent()
                        ? " unrelated"
                        : "")
                + (model.labelThresholds().isEmpty() ? "" : " labels " + model.labelThresholds())
                + (ModelLabels.of(model).thresholds().isEmpty()
                        ? ""
                        : " thresholds " + ModelLabels.of(model).thresholds())
                + (model.dropLabels().size() < 2 ? "" : " drops " + model.dropLabels())
                + (model.templates().isEmpty() ? "" : " templates " + checksum(model.templates())));
    }

    public static String of(MultiLabelModel given) {
        MultiLabelModelImpl model = MultiLabelModelImpl.of(given);
        return checksum(model.manifest() + " " + model.threshold()
                + (model.thresholds().isEmpty() ? "" : " " + model.thresholds()));
    }

    private static String checksum(SiteTemplates templates) {
        CRC32C sum = new CRC32C();
        templates.list().forEach(template -> sum.update(template.toString().getBytes(StandardCharsets.UTF_8)));
        return Long.toHexString(sum.getValue());
    }

    private static String checksum(String text) {
        CRC32C sum = new CRC32C();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(sum.getValue());
    }
}
