/** Items as records and bodies, and the store that holds the bodies. Commands decide by records alone. */
package org.ftqueue.statemachine.queue.store;
