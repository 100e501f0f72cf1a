package org.parasift.bench.process;

import java.util.Locale;
import org.parasift.bench.text.TaskInput;

/**
 * What users do with Parasift. {@link LibraryProgram} and {@code bench/interfaces.py} do the same tasks as the shell
 * commands here, whose words in capitals stand for files.
 */
public enum UserTask {
    TRAIN_SCRATCH(TaskInput.SECTIONS, 300, "train INPUT -o OUTPUT", "from scratch, because"),
    TRAIN_MULTI_LABEL(TaskInput.TAGS, 300, "train INPUT --multi-label -o OUTPUT", "per label"),
    TRAIN_TEXTS(TaskInput.PARAGRAPHS, 60, "train INPUT -o OUTPUT", "fine-tuning, because"),
    TRAIN_ARTICLES(TaskInput.LABELLED_ARTICLES, 6, "train INPUT -o OUTPUT", "fine-tuning, because"),
    TRAIN_CORRECTION(TaskInput.RELEVANCE, 40, "train INPUT -m built-in -o OUTPUT", "filter corrected"),
    TRAIN_TRIBUO(TaskInput.SECTIONS, 200, "train INPUT --trainer-config FOREST -o OUTPUT", "Tribuo alone"),
    TRAIN_TOPIC(TaskInput.RELEVANCE, 60, "train-topic INPUT -o OUTPUT", "(saved)"),
    PREDICT(TaskInput.SECTIONS, 10_000, "predict INPUT -m MODEL --to labels", ""),
    EVALUATE(TaskInput.SECTIONS, 5_000, "evaluate INPUT -m MODEL", " scored"),
    EVALUATE_ARTICLES(TaskInput.LABELLED_ARTICLES, 200, "evaluate INPUT", " scored"),
    CLEAN(TaskInput.ARTICLES, 1_000, "clean INPUT --to jsonl", ""),
    CLEAN_EACH(TaskInput.ARTICLES, 200, "", ""),
    CLASSIFY(TaskInput.ARTICLES, 1_000, "classify INPUT --to jsonl", ""),
    TOKENIZE(TaskInput.LINES, 30_000, "tokenize INPUT --from lines", ""),
    RESTORE(TaskInput.ARTICLES, 1_000, "restore CLEANED --removed LOG", "");

    final TaskInput input;

    /** The number of records in the small input. */
    final int records;

    /** The shell command, or empty if there is none. */
    final String command;

    /** What every interface prints if it took the intended route. If empty, it prints a line for each record. */
    final String evidence;

    UserTask(TaskInput input, int records, String command, String evidence) {
        this.input = input;
        this.records = records;
        this.command = command;
        this.evidence = evidence;
    }

    boolean isInJava() {
        return this != TRAIN_TOPIC && this != RESTORE;
    }

    boolean isInPython() {
        return switch (this) {
            case TRAIN_ARTICLES, TRAIN_TRIBUO, EVALUATE_ARTICLES, TOKENIZE, RESTORE -> false;
            default -> true;
        };
    }

    /** Returns a name such as {@code train-scratch}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
