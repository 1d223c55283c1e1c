package org.ftqueue.ordering.raft;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.thirdparty.com.codahale.metrics.Timer;
import org.apache.ratis.util.TimeDuration;

/**
 * Measures the one thing of Ratis that a node reports: how long a forced write of the log takes. Ratis' own registries keep a dozen
 * histograms for each entry, and publish them all through JMX at each start. Ratis finds this class as a service, hence public.
 * Thread-safe.
 */
public final class RatisMetricRegistries extends MetricRegistries {
    private static final Timekeeper.Context NO_TIME = () -> 0;
    private static final Timekeeper UNTIMED = () -> NO_TIME;

    private final Map<MetricRegistryInfo, RatisMetricRegistry> registries = new ConcurrentHashMap<>();

    /** For the service loader. */
    public RatisMetricRegistries() {}

    /** What is measured of one part of one Raft server. */
    static final class Registry implements RatisMetricRegistry {
        private final MetricRegistryInfo info;
        private final Timer logSyncs = new Timer();

        private Registry(MetricRegistryInfo info) {
            this.info = info;
        }

        /** Empty unless the part is the log. */
        Timer logSyncs() {
            return logSyncs;
        }

        @Override
        public Timekeeper timer(String name) {
            return name.equals(SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME) ? () -> logSyncs.time()::stop : UNTIMED;
        }

        @Override
        public LongCounter counter(String name) {
            return new Counter(new AtomicLong());
        }

        @Override
        public boolean remove(String name) {
            return false;
        }

        @Override
        public <T> void gauge(String name, Supplier<Supplier<T>> gauge) {}

        @Override
        public MetricRegistryInfo getMetricRegistryInfo() {
            return info;
        }
    }

    private record Counter(AtomicLong count) implements LongCounter {
        @Override
        public void inc(long more) {
            count.addAndGet(more);
        }

        @Override
        public void dec(long less) {
            count.addAndGet(-less);
        }

        @Override
        public long getCount() {
            return count.get();
        }
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return registries.computeIfAbsent(info, Registry::new);
    }

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.ofNullable(registries.get(info));
    }

    @Override
    public boolean remove(MetricRegistryInfo info) {
        return registries.remove(info) != null;
    }

    @Override
    public void clear() {
        registries.clear();
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.copyOf(registries.keySet());
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return Set.copyOf(registries.values());
    }

    @Override
    public void addReporterRegistration(Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {}

    @Override
    public void enableJmxReporter() {}

    @Override
    public void enableConsoleReporter(TimeDuration interval) {}
}
