package org.ftqueue.it.bench.interfaces;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The work of one turn. A client's process gets it as one line.
 *
 * @param count the number of jobs, which are the first of the file
 * @param batch the most jobs in one request
 * @param databasePort of PostgreSQL on loopback; 0 if the stage has none
 * @param file with the {@link Job}s
 */
record Request(Operation operation, String queue, int count, int batch, int databasePort, String database, Path file) {
    static final int PARALLEL = 8;
    static final int STEPS = 10;

    static Request parse(String line) {
        String[] words = line.split(" ", 7);
        return new Request(
                Operation.valueOf(words[0]),
                words[1],
                Integer.parseInt(words[2]),
                Integer.parseInt(words[3]),
                Integer.parseInt(words[4]),
                words[5],
                Path.of(words[6]));
    }

    String line() {
        return Stream.of(operation, queue, count, batch, databasePort, database, file)
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    String jdbcUrl() {
        return "jdbc:postgresql://127.0.0.1:" + databasePort + "/" + database + "?user=postgres";
    }
}
