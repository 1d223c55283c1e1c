/** A node's access to its machine: server sockets, durable files, child processes and local users. */
package org.ftqueue.env;
