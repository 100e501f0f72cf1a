package org.parasift.io.internal.markup;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.RecordOptions;

/**
 * Converts the fields of one file as {@link HtmlText#ofValue} does, and keeps the last page for its record, which needs the
 * markup too. Not thread-safe.
 */
public final class FieldMarkup implements UnaryOperator<String> {
    private final boolean outlined;
    private HtmlText.@Nullable Source last;

    /** Creates a converter whose pages have an outline if {@code outlined}. */
    public FieldMarkup(boolean outlined) {
        this.outlined = outlined;
    }

    /** Returns a copy of the options that uses this converter. */
    public RecordOptions configure(RecordOptions options) {
        return new RecordOptions(
                options.name(),
                options.fields(),
                options.encoding(),
                options.lenient(),
                options.largest(),
                this,
                options.apart(),
                options.firstLine(),
                options.refusesAmbiguous(),
                options.namesArticle());
    }

    @Override
    public String apply(String value) {
        last = null; // two large pages may not fit in the heap
        if (!HtmlText.isPage(value)) {
            return HtmlText.ofValue(value);
        }
        HtmlText.Source source = new HtmlText.Source(value, outlined);
        String text = source.text();
        last = source;
        return text;
    }

    /** Returns the page in a value if it was the last to be converted, and releases it. */
    public Optional<HtmlText.Parsed> takePage(String id, String value) {
        Optional<HtmlText.Source> source = Optional.ofNullable(last);
        last = null;
        return source.filter(page -> page.html.equals(value)).map(page -> page.page(id, notice -> {}));
    }
}
