package org.ftqueue.shell.command.definitions.file;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.config.YamlValue;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.records.SettingWords;

/** The keys of a queue in a file: the rows of the {@link SettingTable}, and the visibility timeout. Thread-safe. */
public final class QueueKeys {
    private QueueKeys() {}

    /** Returns the given values by their keys, in the form that a file has. */
    public static Map<String, Written> written(SettingValues values) {
        Map<String, Written> written = new LinkedHashMap<>();
        SettingWords.ROWS.forEach((key, row) -> {
            if (values.has(row)) {
                boolean isZeroTimeout = SettingWords.isVisibility(row) && values.numberOrZero(row) == 0;
                written.put(
                        key, new Written(isZeroTimeout ? "0s" : values.text(row), row.kind() == OptionRow.Kind.LABEL));
            }
        });
        return written;
    }

    /** Returns the value of a row; throws {@link IllegalArgumentException} with the right form if the text is wrong. */
    static Object parse(OptionRow row, YamlValue.Scalar given) {
        if (!given.quoted() && SettingWords.isMistakenForNone(row, given.text())) {
            throw new IllegalArgumentException("this would be a queue named '" + given.text()
                    + "'; to retry forever, write 'maxDeliveries: none'; for such a queue, put its label in quotes");
        }
        return SettingWords.parse(row, given.text());
    }
}
