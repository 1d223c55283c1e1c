package org.ftqueue.internal.env;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * The addresses of hosts that are given by name. A name service that is out of order may take a minute to answer, so each
 * name is looked up on a thread of its own. What is known of it is used at once, meanwhile and if the lookup fails; a new
 * answer replaces it. The address that worked last comes first. Numeric addresses cost no lookup. Thread-safe.
 */
public final class NameResolver {
    /** A caller waits no longer for a name: the system has asked a second server by then. */
    private static final int LIMIT_MILLIS = 10_000;

    /** Clients choose names, too, when they ask a node to relay. Beyond this, the one that was not used for longest is forgotten. */
    private static final int MAX_NAMES = 1_024;

    private static final NameResolver SYSTEM = new NameResolver(InetAddress::getAllByName);
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(BYTE + "(\\." + BYTE + "){3}");

    private final Lookup lookup;

    /** In the order of their use; guarded by itself. */
    private final Map<String, Name> names = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true));

    private final Executor threads = Executors.newCachedThreadPool(DaemonThreads.named("name-lookup"));

    /** Asks a name service. */
    @FunctionalInterface
    public interface Lookup {
        /** At least one address; may block for as long as it takes. */
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /** For tests; {@link #system} is what everything else uses. */
    public NameResolver(Lookup lookup) {
        this.lookup = lookup;
    }

    /** The names that this machine knows. What was found is shared by the whole process. */
    public static NameResolver system() {
        return SYSTEM;
    }

    /**
     * The addresses to try, one after the other. Fails if none is known, and none is found within 10 s; the lookup goes on
     * then, for those who ask later.
     */
    public CompletableFuture<List<InetAddress>> addresses(String host) {
        return find(host).orTimeout(LIMIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** As {@link #await(String, int)}, for as long as {@link #addresses} waits. */
    public List<InetAddress> await(String host) throws IOException {
        return await(host, LIMIT_MILLIS);
    }

    /**
     * As {@link #addresses}, for threads that may wait.
     *
     * @throws IOException if no address is known in time, with a message that names the host
     */
    public List<InetAddress> await(String host, int millis) throws IOException {
        try {
            return find(host).get(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while looking for the host " + host, e);
        } catch (TimeoutException e) {
            throw new IOException("the DNS lookup timed out for the host " + host, e);
        } catch (ExecutionException e) {
            throw new IOException("no address is known for the host " + host, e.getCause());
        }
    }

    /** What can be used at once, maybe nothing; the name is looked up, so that there is more later. */
    public List<InetAddress> known(String host) {
        CompletableFuture<List<InetAddress>> found = find(host);
        return found.isDone() && !found.isCompletedExceptionally() ? found.join() : List.of();
    }

    /** No connection could be made to this address of the host: the others are tried before it from now on. */
    public void failed(String host, InetAddress address) {
        Name name = names.get(host);
        if (name != null) {
            name.failed(address);
        }
    }

    private CompletableFuture<List<InetAddress>> find(String host) {
        if (IPV4.matcher(host).matches() || host.indexOf(':') >= 0) {
            // In brackets the JDK only parses it. Otherwise it would look up a text like x:y, on this thread.
            String numeric = host.indexOf(':') < 0 || host.startsWith("[") ? host : "[" + host + "]";
            try {
                return CompletableFuture.completedFuture(List.of(InetAddress.getByName(numeric)));
            } catch (UnknownHostException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
        Name name;
        synchronized (names) {
            name = names.computeIfAbsent(host, Name::new);
            if (names.size() > MAX_NAMES) {
                names.remove(names.keySet().iterator().next());
            }
        }
        return name.find();
    }

    private final class Name {
        private final String host;

        /** In the order in which they are to be tried. */
        private List<InetAddress> known = List.of();

        private CompletableFuture<List<InetAddress>> latest = CompletableFuture.completedFuture(known);

        Name(String host) {
            this.host = host;
        }

        /** Begins a lookup unless one runs, and waits for it only if there is nothing to use meanwhile. */
        synchronized CompletableFuture<List<InetAddress>> find() {
            if (latest.isDone()) {
                latest = CompletableFuture.supplyAsync(this::lookUp, threads);
            }
            return known.isEmpty() ? latest.copy() : CompletableFuture.completedFuture(known);
        }

        private List<InetAddress> lookUp() {
            try {
                return learn(List.of(lookup.addresses(host)));
            } catch (UnknownHostException e) {
                throw new CompletionException(e);
            }
        }

        private synchronized List<InetAddress> learn(List<InetAddress> found) {
            Set<InetAddress> order = new LinkedHashSet<>(known);
            order.retainAll(found);
            order.addAll(found);
            known = List.copyOf(order);
            return known;
        }

        synchronized void failed(InetAddress address) {
            List<InetAddress> order = new ArrayList<>(known);
            if (order.remove(address)) {
                order.add(address);
                known = List.copyOf(order);
            }
        }
    }
}
