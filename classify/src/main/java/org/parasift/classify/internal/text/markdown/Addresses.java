package org.parasift.classify.internal.text.markdown;

import java.util.regex.Pattern;

/** Tells addresses from the words that plain text puts after square brackets. */
final class Addresses {
    /** Only this many characters decide, which keeps the patterns' cost constant. */
    private static final int PREFIX = 100;

    private static final Pattern CLEAR = Pattern.compile("""
              \\.{0,2}/ | [\\#?][\\w"] | \\#\\s+" | www\\.       # /a  ../a  #top  ?page=2
            | (?:javascript|mailto|tel|sms): | [a-z][a-z+-]*+:\\S  # a scheme
            | [\\w%.~-]*(?:/[\\w%]*+[-/.?] | \\.[a-z]{2,5}[/?])    # news/a-b  example.org/a
            | [\\w%/]++-[\\w%/-]*+(?<=-)[\\r\\n]                   # a slug that is wrapped at a hyphen
            """, Pattern.COMMENTS);

    private static final Pattern POSSIBLE = Pattern.compile("^[<#?]|/|\\w[.:]\\w");

    private Addresses() {}

    /** Returns whether the text at {@code start} is so clearly an address that whitespace in it can be accepted. */
    static boolean startsClearly(Source source, int start, int end) {
        return CLEAR.matcher(source.text)
                .region(start, start + Math.min(end - start, PREFIX))
                .lookingAt();
    }

    /** Returns whether a definition's destination may be an address, unlike that of {@code [Update]: Cancelled.} */
    static boolean isPossible(Source source, int start, int end) {
        return POSSIBLE.matcher(source.text).region(start, end).find();
    }

    /** Returns whether a destination is a remark in a script that needs no spaces, such as a Chinese photo credit. */
    static boolean isRemark(String destination) {
        return !destination.isEmpty() && destination.charAt(0) > '~' && destination.indexOf('/') < 0;
    }
}
