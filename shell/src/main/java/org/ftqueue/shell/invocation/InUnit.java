package org.ftqueue.shell.invocation;

import org.ftqueue.text.Unit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads an option that holds a whole number of one unit, and may be typed in another: {@code --seconds 2m}, {@code --size 4KiB}. */
public abstract class InUnit implements ITypeConverter<Integer> {
    private final Unit unit;

    private InUnit(Unit unit) {
        this.unit = unit;
    }

    Unit unit() {
        return unit;
    }

    @Override
    public final Integer convert(String text) {
        try {
            return Math.toIntExact(unit.parse(text));
        } catch (ArithmeticException overflow) {
            throw new TypeConversionException("'" + text + "' is too large");
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(wrong.getMessage());
        }
    }

    /** A number without a unit means seconds. */
    public static final class Seconds extends InUnit {
        public Seconds() {
            super(Unit.SECONDS);
        }
    }

    /** A number without a unit means days. */
    public static final class Days extends InUnit {
        public Days() {
            super(Unit.DAYS);
        }
    }

    /** A number without a unit means bytes. */
    public static final class Bytes extends InUnit {
        public Bytes() {
            super(Unit.BYTES);
        }
    }
}
