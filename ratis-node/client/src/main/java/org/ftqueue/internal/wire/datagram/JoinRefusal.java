package org.ftqueue.internal.wire.datagram;

/** Why a process cannot be a member, or not yet, or cannot leave. The code stands in datagrams and must never change. */
public enum JoinRefusal {
    /** The group runs with an earlier process under this id, which has promised what the new one does not know. */
    RESTARTED(1),
    /** Two processes have this id. */
    SAME_ID(2),
    /** The id is not below the number of members. */
    NO_SUCH_ID(3),
    /** The members do not agree how many they are. */
    OTHER_COUNT(4),
    /** The configurations differ in what must be alike. */
    OTHER_CONFIGURATION(5),
    /** The group at this address has another name. */
    OTHER_GROUP(6),
    /** The members of the group are those of its file, and stay so. */
    FIXED_GROUP(7),
    /** Something else comes first; the process tries on. */
    NOT_YET(8),
    /** It was silent for too long while it joined, or the state could not be sent. */
    GIVEN_UP(9),
    /** Only the member with the highest id can leave. */
    NOT_THE_LAST(10);

    private final int code;

    JoinRefusal(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
