/** The configuration file of a sequencer group. */
package org.ftqueue.lab.sequencer.config;
