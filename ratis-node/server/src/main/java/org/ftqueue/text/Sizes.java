package org.ftqueue.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.internal.text.Numbers;

/** Reads numbers of bytes as people type them. {@code kB} and {@code MB} count in 1000s; {@code KiB}, {@code K} and {@code M} in 1024s. */
public final class Sizes {
    private static final String PREFIXES = "kmgtp";
    private static final Pattern FORM =
            Pattern.compile("([0-9]{1,19}(?:\\.[0-9]{1,9})?)\\h*(?:([" + PREFIXES + "])(b|ib?)?|b|bytes?)?");

    private Sizes() {}

    /**
     * Returns the bytes, rounded up. A number without a unit means bytes.
     *
     * @throws IllegalArgumentException with a line that says what would be right
     */
    public static long parse(String text) {
        Matcher form = FORM.matcher(Numbers.ungrouped(text.strip()).toLowerCase(Locale.ROOT));
        if (!form.matches() || (form.group(2) == null && form.group(1).contains("."))) {
            throw new IllegalArgumentException("'" + text + "' is not a size; one looks like 4096, 64KiB or 10MB");
        }
        int power = form.group(2) == null ? 0 : PREFIXES.indexOf(form.group(2)) + 1;
        BigDecimal unit =
                BigDecimal.valueOf("b".equals(form.group(3)) ? 1000 : 1024).pow(power);
        try {
            return new BigDecimal(form.group(1))
                    .multiply(unit)
                    .setScale(0, RoundingMode.UP)
                    .longValueExact();
        } catch (ArithmeticException overflow) {
            throw new IllegalArgumentException("'" + text + "' is too large; a size is less than 8192PiB");
        }
    }

    /** Returns whether this word is a unit of size. */
    public static boolean isUnit(String word) {
        return word.matches("[A-Za-z]+")
                && FORM.matcher("1" + word.toLowerCase(Locale.ROOT)).matches();
    }
}
