/**
 * Backups: the whole replicated state of a cluster in one file, and new clusters made out of it. A lost majority is
 * recovered in the same way, with the state of a survivor.
 */
package org.ftqueue.node.backup;
