package org.ftqueue.simulation;

/** A program that sends one request after the other until it is stopped. */
abstract class Actor {
    final World world;
    final Client client;
    private boolean stopped;

    Actor(World world, Client client) {
        this.world = world;
        this.client = client;
    }

    /** Sends the next request, and calls {@link #proceed} or {@link #stop} when that has ended. */
    abstract void act();

    final void proceed() {
        if (!stopped) {
            act();
        }
    }

    /** Lets it begin nothing new. */
    final void stop() {
        stopped = true;
    }

    final boolean isStopped() {
        return stopped;
    }
}
