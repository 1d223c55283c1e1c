/** The configuration file of a run of causal data centres. */
package org.ftqueue.lab.causal.config;
