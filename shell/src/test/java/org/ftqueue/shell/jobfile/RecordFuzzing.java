package org.ftqueue.shell.jobfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.PlantedBug;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.shell.environment.Failure;

/** Files of jobs in JSON and CSV, read as records and as rows. */
public final class RecordFuzzing implements FuzzTarget {

    @Override
    public void run(byte[] input) throws IOException {
        for (boolean rows : new boolean[] {false, true}) {
            try {
                new JobFile(
                                "f",
                                rows,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())
                        .read(new ByteArrayInputStream(input), job -> {}, remark -> {});
            } catch (Failure refusal) {
                assertThat(refusal.getMessage()).isNotBlank();
            }
        }
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        return FuzzTarget.bytesOf(
                Stream.concat(
                        FuzzTarget.cellsOf(JobFileTest.class, "`?([\\[{].+|item.+)").stream()
                                .map(cell -> cell.replace("`", "").replace('¶', '\n')),
                        Stream.of(
                                "Jobs\nitem;group;delay\n\"a;\n\"\"b\";acme;5s\n",
                                "{\"item\":\"a\",\"at\":\"2027-01-15T08:00:00Z\",\"ttl\":\"1h\",\"attributes\":{\"k\":\"v\"}}\n")));
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing(
                "records/JobBuilder.java", "public Job build(long line) {", "body != null && body.length == 13");
    }
}
