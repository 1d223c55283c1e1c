/**
 * The client of a cluster, and the worker that runs jobs. Start with {@link org.ftqueue.client.FtqClient}. Depends on Netty, and
 * not on Ratis.
 */
package org.ftqueue.client;
