/** Values that describe a cluster and its nodes: members, level, status and free space. */
package org.ftqueue.internal.cluster;
