/** {@code ftq work --url}: posts each job to a route of a web application. Begin with {@code RouteWorker}. */
package org.ftqueue.shell.command.work.route;
