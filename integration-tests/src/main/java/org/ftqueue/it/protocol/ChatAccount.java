package org.ftqueue.it.protocol;

/** An account as a server lists it. */
public record ChatAccount(long id, String name, boolean loggedIn) {}
