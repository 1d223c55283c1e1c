package org.springframework.samples.clinic;

import org.ftqueue.spring.FtqWorker;

/** A worker in the packages of Spring's sample applications, where people try starters. */
public class Reminders {
    @FtqWorker("reminders")
    void send() {}
}
