package org.ftqueue.ordering;

/** What a search for a chunk has found just now. Only {@link Absent} allows the chunk to be called lost. */
public sealed interface SearchResult {

    /** There is an intact copy; nobody may change its bytes. */
    @SuppressWarnings("ArrayRecordComponent") // Results are not compared.
    record Found(byte[] bytes) implements SearchResult {}

    /**
     * No copy can be read now, but one may exist.
     *
     * @param why one line with the cause and the remedy
     */
    record Undecided(String why) implements SearchResult {}

    /** There is no intact copy. */
    record Absent() implements SearchResult {}
}
