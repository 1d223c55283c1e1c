/** What stands in front of a class of Ratis, because it is faster; one that Ratis itself makes fast can go. */
package org.apache.ratis.util;
