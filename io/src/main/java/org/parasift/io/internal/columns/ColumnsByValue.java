package org.parasift.io.internal.columns;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.data.Notices;
import org.parasift.io.internal.document.ReadSettings;

/** Chooses the columns for the library's readers as a command does, and reports the choice as notices. Not thread-safe. */
public final class ColumnsByValue implements ColumnSelector {
    private final List<String> localNames;
    private final Notices notices;

    /** The choice for the regular files, once the first has been opened. */
    private @Nullable SharedChoice files;

    /** The choice for the input that is being read. */
    private SharedChoice current = SharedChoice.NONE;

    /** Creates a selector for local files, folders and pipes. Without any names, every input is a stream. */
    public ColumnsByValue(List<String> localNames, Notices notices) {
        this.localNames = List.copyOf(localNames);
        this.notices = notices;
    }

    @Override
    public Selection select(String name, InputStream bytes, ReadSettings options) throws IOException {
        current = SharedChoice.NONE;
        if (!InputTables.mayHaveColumns(options.format())) {
            return new Selection(bytes, options);
        }
        ColumnRequest request = ColumnRequest.of(options);
        if (localNames.isEmpty() || InputTables.isPipe(name)) {
            Consumer<TableSource> choose = start -> current = choose(List.of(start), request);
            InputStream whole = StreamColumns.open(name, bytes, options, request, choose);
            return new Selection(whole, current.applyTo(options));
        }
        if (files == null) {
            files = choose(InputTables.files(localNames, options), request);
        }
        current =
                files.fits(name, options, request) ? files : choose(InputTables.files(List.of(name), options), request);
        return new Selection(bytes, current.applyTo(options));
    }

    private SharedChoice choose(List<TableSource> tables, ColumnRequest request) {
        SharedChoice choice = SharedChoice.of(tables, request);
        notices.addAll(choice.notices());
        return choice;
    }

    @Override
    public boolean hasWarned(String name) {
        return !current.notes().isEmpty();
    }
}
