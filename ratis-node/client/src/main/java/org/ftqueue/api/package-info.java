/**
 * The values that a client sends and receives: names and ids, items, options, commands, replies and exceptions. Depends only on
 * the JDK.
 */
package org.ftqueue.api;
