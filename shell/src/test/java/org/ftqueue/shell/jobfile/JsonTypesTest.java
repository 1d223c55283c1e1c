package org.ftqueue.shell.jobfile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.PushOptions;
import org.ftqueue.records.Job;
import org.ftqueue.records.JsonValues;
import org.ftqueue.records.PushRecord;
import org.ftqueue.records.PushRecords;
import org.ftqueue.shell.environment.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each field against each JSON type, in an import and in the records of the API and of answers. */
class JsonTypesTest {
    private static final List<String> VALUES =
            List.of("null", "false", "true", "0", "12", "-1", "''", "[]", "{}", "[1]", "{'a':1}");
    private static final JobFile FILE = new JobFile(
            "f",
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            #            null    false   true    0      12      -1      empty  []      {}      [1]     object
            item       | refused refused refused set    set     set     set    refused refused refused refused
            itemBase64 | absent  absent  refused absent refused refused absent absent  absent  refused refused
            group      | absent  absent  refused set    set     set     absent absent  absent  refused refused
            unique     | absent  absent  refused set    set     set     absent absent  absent  refused refused
            attributes | absent  absent  refused absent refused refused absent absent  absent  refused set
            dueAt      | absent  absent  refused absent refused refused absent absent  absent  refused refused
            delay      | absent  absent  refused absent set     absent  absent absent  absent  refused refused
            ttl        | absent  absent  refused absent set     refused absent absent  absent  refused refused
            """)
    void eachTypeHasOneMeaning(String field, String meanings) throws IOException {
        for (int i = 0; i < VALUES.size(); i++) {
            String record = "{'" + field + "':" + VALUES.get(i) + (field.equals("item") ? "}" : ",'item':'a'}");
            String meaning = meanings.split(" +", -1)[i];
            assertThat(pushed(record)).as(record).isEqualTo(meaning);
            assertThat(imported(record)).as(record).isEqualTo(warnings.isEmpty() ? meaning : "refused");
            warnings.clear();
        }
    }

    @Test
    void anImportTakesTheKeyZeroOnlyInQuotes() throws IOException {
        assertThat(imported("{'item':'a','unique':0}")).isEqualTo("refused");
        assertThat(imported("{'item':'a','unique':'0'}")).isEqualTo("set");
    }

    private String imported(String record) throws IOException {
        List<Job> jobs = new ArrayList<>();
        try {
            FILE.read(new ByteArrayInputStream(Item.of(record.replace('\'', '"'))), jobs::add, warnings::add);
            return meaning(jobs.get(0).body(), jobs.get(0).options());
        } catch (Failure refused) {
            return "refused";
        }
    }

    private String pushed(String record) throws IOException {
        try (JsonParser json = JsonValues.FACTORY.createParser(record.replace('\'', '"'))) {
            json.nextToken();
            PushRecord push = PushRecords.read(json, false, warnings::add);
            return meaning(push.item(), push.options());
        } catch (IllegalArgumentException refused) {
            return "refused";
        }
    }

    private static String meaning(byte[] body, PushOptions options) {
        return Item.text(body).equals("a") && options.equals(PushOptions.NONE) ? "absent" : "set";
    }
}
