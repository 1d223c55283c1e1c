/** Access control: who may do what, and whether that is asked. Replicated, so that a change of rights has its place in the order. */
package org.ftqueue.statemachine.access;
