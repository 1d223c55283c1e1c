package org.ftqueue.it.protocol;

/** A message as a server delivers it. */
public record ChatMessage(long id, String from, boolean senderDeleted, String text) {}
