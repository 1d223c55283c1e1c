package org.ftqueue.lab.causal.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Need;
import org.ftqueue.lab.causal.Prerequisite;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.Write;

/** The bytes of a write and of what it is made of, the same on the wire and on disk. */
public final class WriteCodec {
    private static final int DEPENDENCY = 1;
    private static final int PREREQUISITE = 2;

    private WriteCodec() {}

    public static void encode(WireWriter out, Write write) {
        out.text8(write.key()).text32(write.value());
        version(out, write.version()).u64(write.number());
        requestId(out, write.request());
        dependencies(out, write.dependencies());
    }

    /** @throws WireException if there can be no such write */
    public static Write decode(WireReader in) {
        String key = in.text8("key");
        String value = in.text32("value", Write.MAX_VALUE_BYTES);
        Version version = version(in);
        long number = in.count64("number");
        RequestId request = requestId(in);
        List<Dependency> dependencies = dependencies(in);
        return possible(() -> new Write(key, value, version, number, dependencies, request));
    }

    static void dependencies(WireWriter out, List<Dependency> dependencies) {
        if (dependencies.size() > Write.MAX_DEPENDENCIES) {
            throw new WireException(dependencies.size() + " dependencies are more than " + Write.MAX_DEPENDENCIES);
        }
        out.u16(dependencies.size());
        dependencies.forEach(dependency -> dependency(out, dependency));
    }

    static List<Dependency> dependencies(WireReader in) {
        int count = in.u16("dependencies");
        if (count > Write.MAX_DEPENDENCIES) {
            throw new WireException(
                    "dependencies are " + count + ", at most " + Write.MAX_DEPENDENCIES + " are allowed");
        }
        List<Dependency> dependencies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            dependencies.add(dependency(in));
        }
        return dependencies;
    }

    private static void dependency(WireWriter out, Dependency dependency) {
        version(out.text8(dependency.key()), dependency.version()).u64(dependency.number());
    }

    private static Dependency dependency(WireReader in) {
        String key = in.text8("key of dependency");
        Version version = version(in);
        long number = in.count64("number of dependency");
        return possible(() -> new Dependency(key, version, number));
    }

    static void needs(WireWriter out, List<Need> needs) {
        out.u16(needs.size());
        for (Need need : needs) {
            if (need instanceof Dependency dependency) {
                dependency(out.u8(DEPENDENCY), dependency);
            } else if (need instanceof Prerequisite prerequisite) {
                out.u8(PREREQUISITE).text8(prerequisite.key());
            }
        }
    }

    static List<Need> needs(WireReader in) {
        int count = in.u16("needs");
        List<Need> needs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int kind = in.u8("kind of need");
            needs.add(
                    switch (kind) {
                        case DEPENDENCY -> dependency(in);
                        case PREREQUISITE -> new Prerequisite(in.text8("prerequisite"));
                        default -> throw new WireException("kind of need is " + kind + ", which does not exist");
                    });
        }
        return needs;
    }

    static void requestId(WireWriter out, RequestId id) {
        session(out, id.session()).u64(id.number());
    }

    static RequestId requestId(WireReader in) {
        SessionId session = session(in);
        long number = in.count64("request number");
        return possible(() -> new RequestId(session, number));
    }

    static WireWriter session(WireWriter out, SessionId session) {
        return out.u64(session.opened().index()).u32(session.opened().ordinal());
    }

    static SessionId session(WireReader in) {
        long index = in.count64("session");
        int ordinal = in.count32("session", Integer.MAX_VALUE);
        return new SessionId(new Position(index, ordinal));
    }

    private static WireWriter version(WireWriter out, Version version) {
        return out.u64(version.time()).u8(version.dataCentre());
    }

    private static Version version(WireReader in) {
        long time = in.i64("time");
        int dataCentre = in.u8("data centre");
        return possible(() -> new Version(time, dataCentre));
    }

    /** The records know what they can be. */
    static <T> T possible(Supplier<T> record) {
        try {
            return record.get();
        } catch (IllegalArgumentException impossible) {
            throw new WireException(impossible.getMessage());
        }
    }
}
