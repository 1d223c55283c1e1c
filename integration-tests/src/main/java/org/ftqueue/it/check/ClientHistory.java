package org.ftqueue.it.check;

import java.util.Comparator;
import java.util.List;

/** What clients asked and what they were told, whatever it was about. */
public interface ClientHistory<E extends ClientEvent> {
    List<E> events();

    /** The decided operations in the order that the cluster claims. */
    default List<E> inOrderOfPosition() {
        return events().stream()
                .filter(ClientEvent::isAnswered)
                .sorted(Comparator.comparing(event -> event.answer().position()))
                .toList();
    }

    default long answered() {
        return events().stream().filter(ClientEvent::isAnswered).count();
    }

    default long unknown() {
        return events().stream().filter(ClientEvent::isUnknown).count();
    }
}
