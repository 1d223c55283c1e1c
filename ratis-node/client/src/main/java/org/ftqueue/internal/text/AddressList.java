package org.ftqueue.internal.text;

import java.util.List;

/** Splits a list of addresses or host names, as it is written in an option, a variable or a file. */
public final class AddressList {
    /** A regular expression for the text between two entries: a comma, a semicolon or white space. */
    public static final String SEPARATOR = "[\\s\\h]*+[,;][\\s\\h]*+|[\\s\\h]++";

    private AddressList() {}

    /** Returns the entries, at least one. A missing entry, as between two commas, is an empty string. */
    public static List<String> split(String text) {
        return List.of(text.replace("\uFEFF", "").strip().split(SEPARATOR, -1));
    }
}
