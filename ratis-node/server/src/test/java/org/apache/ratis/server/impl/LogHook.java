package org.apache.ratis.server.impl;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.MemoizedSupplier;

/** Lets a test hold a thread of Ratis between its check of a leader's term and its append to the log. */
public final class LogHook {
    private LogHook() {}

    /** Runs the hook before each append, on the appending thread. */
    public static void beforeAppend(RaftServer.Division division, Runnable hook) throws ReflectiveOperationException {
        RaftLog log = division.getRaftLog();
        RaftLog hooked = (RaftLog) Proxy.newProxyInstance(
                RaftLog.class.getClassLoader(), new Class<?>[] {RaftLog.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("append")) {
                        hook.run();
                    }
                    try {
                        method.setAccessible(true);
                        return method.invoke(log, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        MemoizedSupplier<RaftLog> supplier = MemoizedSupplier.valueOf(() -> hooked);
        supplier.get();
        Field field = ServerState.class.getDeclaredField("log");
        field.setAccessible(true);
        field.set(((RaftServerImpl) division).getState(), supplier);
    }
}
