package org.ftqueue.it.check;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;

/**
 * One event as a line, alike in all histories.
 *
 * <pre>
 * c1#2  12..20  push 1 5,6 = 2             @2-0
 * c2#2  31..40  pop 3 1 = NO_SUCH_QUEUE    @4-0
 * c2#3  41..50  push 1 7 = refused NO_LEADER
 * c2#4  51..    push 1 8 = unknown
 * </pre>
 *
 * @param operation as it was written
 */
public record EventLine(int client, long id, long invoked, String operation, Ending ending) {
    private static final Pattern FORM = Pattern.compile("c(?<client>\\d+)#(?<id>\\d+)\\s+(?<invoked>\\d+)\\.\\."
            + "(?<returned>\\d*)\\s+(?<operation>\\S.*?)\\s+=\\s+(?<result>\\S.*?)"
            + "(?:\\s+@(?<position>\\d+-\\d+))?");

    private static final String REFUSED = "refused ";

    /** {@link #read} reads it. */
    public static String write(ClientEvent event) {
        String returned = "";
        if (event.ending() instanceof Ending.Answered answered) {
            returned = Long.toString(answered.returned());
        } else if (event.ending() instanceof Ending.Refused refused) {
            returned = Long.toString(refused.returned());
        }
        return "c" + event.client() + "#" + event.id() + " " + event.invoked() + ".." + returned + " "
                + event.operation() + " = " + event.ending();
    }

    /** @throws IllegalArgumentException if it is something else */
    public static EventLine read(String line) {
        Matcher parts = FORM.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + line + "' is not an event; one looks like 'c1#2 12..20 push 1 5 = 1 @2-0'");
        }
        try {
            return new EventLine(
                    Integer.parseInt(parts.group("client")),
                    Long.parseLong(parts.group("id")),
                    Long.parseLong(parts.group("invoked")),
                    parts.group("operation"),
                    ending(parts));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + line + "' is not an event: " + e.getMessage(), e);
        }
    }

    private static Ending ending(Matcher parts) {
        String result = parts.group("result");
        if (result.equals("unknown")) {
            return new Ending.Unknown();
        }
        long returned = Long.parseLong(parts.group("returned"));
        if (result.startsWith(REFUSED)) {
            return new Ending.Refused(returned, Reason.valueOf(result.substring(REFUSED.length())));
        }
        if (parts.group("position") == null) {
            throw new IllegalArgumentException("an answer has a position, such as @2-0");
        }
        return new Ending.Answered(returned, position(parts.group("position")), result(result));
    }

    /** {@code 2-0}, as {@link Position} prints it. */
    public static Position position(String text) {
        return SessionId.parse(text).opened();
    }

    private static Result result(String text) {
        String[] words = text.split(" ");
        if (words.length == 3 && words[1].equals("ids")) {
            return new Result.Stored(Long.parseLong(words[0]), ids(words[2]));
        } else if (words.length == 2 && words[0].equals("found")) {
            return new Result.Found(Arrays.stream(words[1].split(","))
                    .map(word ->
                            word.equals(Result.Found.NONE) ? Optional.<ItemState>empty() : Optional.of(state(word)))
                    .toList());
        } else if (text.startsWith("(") && text.endsWith(")")) {
            return Result.Fields.parse(text);
        } else if (text.startsWith("{") && text.endsWith("}")) {
            return new Result.Listed(rows(text.substring(1, text.length() - 1)));
        }
        if (text.startsWith("[") && text.endsWith("]")) {
            String inside = text.substring(1, text.length() - 1);
            return inside.contains(":") ? new Result.Given(deliveries(inside)) : new Result.Items(numbers(inside));
        }
        return text.matches("-?\\d+")
                ? new Result.Number(Long.parseLong(text))
                : new Result.Rejected(Reason.valueOf(text));
    }

    private static List<Result.Delivery> deliveries(String text) {
        return Arrays.stream(text.split(","))
                .map(each -> each.split(":", 4))
                .map(each -> new Result.Delivery(
                        Lease.parse(each[0]),
                        Integer.parseInt(each[1]),
                        each.length > 2 ? Optional.of(ItemId.parse(each[2])) : Optional.empty(),
                        each.length > 3 ? Result.Fields.parse(each[3]) : Result.Fields.NONE))
                .toList();
    }

    private static List<Result.Row> rows(String text) {
        return Arrays.stream(text.split(","))
                .filter(each -> !each.isEmpty())
                .map(each -> each.split(":", 3))
                .map(each -> new Result.Row(ItemId.parse(each[0]), Integer.parseInt(each[1]), state(each[2])))
                .toList();
    }

    /** Parses a word such as {@code ready}. */
    public static ItemState state(String word) {
        return ItemState.valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Parses a list such as {@code 1-0,1-1}. */
    public static List<ItemId> ids(String text) {
        return Arrays.stream(text.split(",")).map(ItemId::parse).toList();
    }

    /** {@code 5,6,7}. */
    public static List<Integer> numbers(String text) {
        return Arrays.stream(text.split(",")).map(Integer::valueOf).toList();
    }
}
