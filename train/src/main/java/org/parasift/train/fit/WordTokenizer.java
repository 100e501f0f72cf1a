package org.parasift.train.fit;

import com.oracle.labs.mlrg.olcut.config.Config;
import com.oracle.labs.mlrg.olcut.provenance.ConfiguredObjectProvenance;
import com.oracle.labs.mlrg.olcut.provenance.impl.ConfiguredObjectProvenanceImpl;
import java.util.EnumSet;
import java.util.Set;
import org.parasift.token.Tailoring;
import org.parasift.token.TokenCursor;
import org.tribuo.util.tokens.Token.TokenType;
import org.tribuo.util.tokens.Tokenizer;

/**
 * Adapts Parasift's tokenizer to Tribuo's {@code Tokenizer} interface. It returns words, numbers, ideographs and emoji by
 * UAX #29, all with type WORD, and omits whitespace and punctuation. As with Tribuo's tokenizers, token text is not folded and
 * an instance is not thread-safe; use {@link #clone} to get one per thread.
 *
 * <pre>{@code
 * new WordTokenizer().split("Iraq's 3,000 troops")  // Iraq's, 3,000, troops
 * }</pre>
 */
public final class WordTokenizer implements Tokenizer {
    @Config(description = "Changes to the standard word boundary rules.")
    private EnumSet<Tailoring> tailorings = EnumSet.noneOf(Tailoring.class);

    private TokenCursor cursor = org.parasift.token.Tokenizer.standard().cursor();
    private CharSequence text = "";

    /** Whether {@link #reset} has been called, and whether {@link #advance} has since returned true. */
    private boolean ready;

    private boolean atToken;

    /** Creates a tokenizer without tailorings. */
    public WordTokenizer() {}

    /** Creates a tokenizer with the given changes to the standard rules. */
    public WordTokenizer(Set<Tailoring> tailorings) {
        this.tailorings.addAll(tailorings);
        postConfig();
    }

    /** Applies the configured tailorings. OLCUT calls this method after setting the fields. */
    @Override
    public void postConfig() {
        cursor = org.parasift.token.Tokenizer.with(tailorings).cursor();
    }

    @Override
    public void reset(CharSequence newText) {
        text = newText;
        cursor.over(newText);
        ready = true;
        atToken = false;
    }

    @Override
    public boolean advance() {
        if (!ready) {
            throw new IllegalStateException("call reset(text) before advance()");
        }
        atToken = cursor.next();
        return atToken;
    }

    @Override
    public String getText() {
        return text.subSequence(getStart(), getEnd()).toString();
    }

    @Override
    public int getStart() {
        checkAtToken();
        return cursor.start();
    }

    @Override
    public int getEnd() {
        checkAtToken();
        return cursor.end();
    }

    @Override
    public TokenType getType() {
        checkAtToken();
        return TokenType.WORD;
    }

    private void checkAtToken() {
        if (!atToken) {
            throw new IllegalStateException("no current token: advance() has not returned true");
        }
    }

    /** Returns a new tokenizer with the same tailorings and no text. */
    @Override
    @SuppressWarnings({"MethodDoesntCallSuperMethod", "CloneDeclaresCloneNotSupported"})
    public WordTokenizer clone() {
        return new WordTokenizer(tailorings);
    }

    @Override
    public ConfiguredObjectProvenance getProvenance() {
        return new ConfiguredObjectProvenanceImpl(this, "Tokenizer");
    }
}
