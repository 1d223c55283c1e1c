/** Spring Boot: {@link org.ftqueue.spring.FtqTemplate} pushes jobs, and {@link org.ftqueue.spring.FtqWorker} methods run them. */
package org.ftqueue.spring;
