/** Says from which level on a cluster accepts a request, for all state machines. */
package org.ftqueue.internal.wire.level;
