package org.ftqueue.shell.render;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.view.View;

/** One value of a result. */
public sealed interface Cell {

    record Text(String value) implements Cell {
        public Text {
            Objects.requireNonNull(value, "value");
        }
    }

    record Whole(long value) implements Cell {}

    /** A limit: a number for programs, and "no limit" in a table if it is lifted. */
    record Limit(long value, boolean lifted) implements Cell {
        /** A limit on items or bytes, which is lifted from {@link QueueLimits#NONE} on. */
        public Limit(long value) {
            this(value, value >= QueueLimits.NONE);
        }

        /** Returns a limit on deliveries, which 0 lifts. */
        public static Limit onDeliveries(int most) {
            return new Limit(most, most == 0);
        }
    }

    /** A span of time: a number of milliseconds for programs, and with a fitting unit in a table. */
    record Millis(long value) implements Cell {
        private static final long MINUTE = 60_000;

        /** Returns it in the unit that suits its length: {@code 250 ms}, {@code 1.5 s}, {@code 9 min}. */
        public String withUnit() {
            if (value < 1_000) {
                return value + " ms";
            } else if (value < 10_000) {
                return String.format(Locale.ROOT, "%.1f s", value / 1e3);
            } else if (value < 2 * MINUTE) {
                return value / 1_000 + " s";
            }
            return value < 120 * MINUTE ? value / MINUTE + " min" : value / (60 * MINUTE) + " h";
        }
    }

    /** @param decimals digits after the point that mean something */
    record Real(double value, int decimals) implements Cell {}

    record Flag(boolean value) implements Cell {}

    /** Bytes that are usually text, such as an item. */
    record Bytes(byte[] value) implements Cell {
        /** The text, unless the bytes are not UTF-8. */
        Optional<String> text() {
            try {
                return Optional.of(StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(value))
                        .toString());
            } catch (CharacterCodingException notText) {
                return Optional.empty();
            }
        }
    }

    /** A long hexadecimal number that people compare by its beginning. */
    record Hash(String hex) implements Cell {}

    record Names(List<String> values) implements Cell {
        public Names {
            values = List.copyOf(values);
        }
    }

    /** A table of its own: a list of objects in JSON, and nothing anywhere else. */
    record Rows(List<Column> columns, List<List<Cell>> rows) implements Cell {
        public Rows {
            columns = List.copyOf(columns);
            rows = List.copyOf(rows);
        }
    }

    /** Values with names: an object in JSON, and the text of that object elsewhere. A name may contain dots. */
    record Members(List<Field> fields) implements Cell {
        public Members {
            fields = List.copyOf(fields);
        }
    }

    /** One valid JSON value, as a member of {@link Members}. Its numbers keep all their digits. */
    record Json(String text) implements Cell {
        /** Puts it on one line. JSON has these characters only between its tokens. */
        public Json {
            text = text.replaceAll("[\\n\\r\\t] *", "").strip();
        }
    }

    /** A list of texts in JSON, and nothing anywhere else. They are made while they are printed, so they may be millions. */
    record Sequence(Iterable<String> values) implements Cell {}

    /** Not known, or not there; null in JSON. */
    record Absent() implements Cell {}

    Cell ABSENT = new Absent();

    /** Numbers, truth values, bytes and the values of a {@link View} as what they are, anything else as its text; absent where an optional is empty. */
    static Cell of(Object value) {
        if (value instanceof Cell cell) {
            return cell;
        } else if (value instanceof Optional<?> optional) {
            return optional.map(Cell::of).orElse(ABSENT);
        } else if (value instanceof OptionalLong number) {
            return number.isPresent() ? new Whole(number.getAsLong()) : ABSENT;
        } else if (value instanceof OptionalInt number) {
            return number.isPresent() ? new Whole(number.getAsInt()) : ABSENT;
        } else if (value instanceof Integer || value instanceof Long) {
            return new Whole(((Number) value).longValue());
        } else if (value instanceof Boolean flag) {
            return new Flag(flag);
        } else if (value instanceof byte[] bytes) {
            return new Bytes(bytes);
        } else if (value instanceof View.Millis millis) {
            return new Millis(millis.value());
        } else if (value instanceof View.Json json) {
            return new Json(json.text());
        } else if (value instanceof BigDecimal decimal) {
            return new Real(decimal.doubleValue(), decimal.scale());
        } else if (value instanceof List<?> list) {
            return new Names(list.stream().map(Object::toString).toList());
        } else if (value instanceof Map<?, ?> map) {
            return new Members(map.entrySet().stream()
                    .map(each -> Field.onlyData(each.getKey().toString(), each.getValue()))
                    .toList());
        }
        return new Text(value.toString());
    }

    /** A cell for each value, as {@link #of} takes it. */
    static List<Cell> row(Object... values) {
        List<Cell> row = new ArrayList<>(values.length);
        for (Object value : values) {
            row.add(of(value));
        }
        return row;
    }

    /** Absent if it is not known. Rates mean little behind the first digit after the point. */
    static Cell rate(OptionalDouble perSecond) {
        return perSecond.isPresent() ? new Real(perSecond.getAsDouble(), 1) : ABSENT;
    }

    /** As a person reads it; empty if absent. May contain control characters. */
    default String display() {
        if (this instanceof Text text) {
            return text.value();
        } else if (this instanceof Whole whole) {
            return Long.toString(whole.value());
        } else if (this instanceof Limit limit) {
            return Long.toString(limit.value());
        } else if (this instanceof Millis millis) {
            return Long.toString(millis.value());
        } else if (this instanceof Real real) {
            return String.format(Locale.ROOT, "%." + real.decimals() + "f", real.value());
        } else if (this instanceof Flag flag) {
            return flag.value() ? "yes" : "no";
        } else if (this instanceof Bytes bytes) {
            return new String(bytes.value(), StandardCharsets.UTF_8);
        } else if (this instanceof Hash hash) {
            return hash.hex();
        } else if (this instanceof Names names) {
            return String.join(" ", names.values());
        } else if (this instanceof Members) {
            return JsonRenderer.text(this);
        }
        return "";
    }

    default boolean isNumber() {
        return this instanceof Whole || this instanceof Limit || this instanceof Millis || this instanceof Real;
    }

    /** Without line breaks, tabs and what a terminal would obey: {@code \n}, {@code \t}, {@code \\}, {@code \u001b}. */
    static String visible(String text) {
        return Visible.text(text);
    }
}
