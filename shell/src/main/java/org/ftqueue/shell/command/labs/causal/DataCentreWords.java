package org.ftqueue.shell.command.labs.causal;

import java.util.Iterator;
import java.util.List;

/** Ids of data centres, to complete from: those of the usual run. */
final class DataCentreWords implements Iterable<String> {

    @Override
    public Iterator<String> iterator() {
        return List.of("1", "2", "3").iterator();
    }
}
