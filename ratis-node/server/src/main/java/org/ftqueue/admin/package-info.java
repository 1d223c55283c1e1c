/** Asks nodes for their status, members and state, and requests changes of the members. Nodes and {@code ftq} use it; programs do not. */
package org.ftqueue.admin;
