/**
 * The internals of the client, by subject. They are public only so that FTQueue's other packages can use them, and can change in any
 * version.
 */
package org.ftqueue.internal;
