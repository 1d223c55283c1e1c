/** Tools for the data directory of a stopped node: inspect, repair, recover, restore and readdress. A running node uses none. */
package org.ftqueue.offline;
