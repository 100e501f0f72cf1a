package org.parasift.cli.common;

/** The program's exit codes. */
public final class ExitCode {
    /** Success. */
    public static final int DONE = 0;

    /** Bad input or an I/O error. */
    public static final int BAD_INPUT = 1;

    /** Wrong usage. */
    public static final int WRONG_USAGE = 2;

    /** A missing or unusable model. */
    public static final int UNUSABLE_MODEL = 3;

    private ExitCode() {}

    /** Returns the code of a command that has read its input to the end. */
    public static int of(boolean isSuccess) {
        return isSuccess ? DONE : BAD_INPUT;
    }
}
