package org.ftqueue.spring;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.client.FtqClient;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ClassUtils;

/**
 * Warns at the start of two kinds of code that once does not cover, and that no hook of Spring shows while it runs: a connection that a
 * method opens itself, and an isolation level that it sets itself. It reads the class files of a worker's bean and of the application's
 * beans that are injected into that, directly or not. It cannot tell whether the code runs inside once. Confined to one thread.
 */
final class UncoveredCalls {
    private static final Log LOG = LogFactory.getLog(FtqWorker.class);

    /** The annotations of methods that run before any job. */
    private static final Set<String> AT_START = Set.of("/PostConstruct;", "/Autowired;", "/Bean;");

    private final ConfigurableListableBeanFactory beans;
    private final Map<Class<?>, Calls> byClass = new HashMap<>();
    private final Set<String> logged = new HashSet<>();

    /** The methods of one class that open a connection or set a level, and whether any calls {@link FtqTemplate#once}. */
    private static final class Calls {
        final Set<String> connect = new TreeSet<>();
        final Set<String> isolate = new TreeSet<>();
        boolean once;
    }

    UncoveredCalls(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Logs each such method once. Blocks. */
    void warn() {
        for (WorkerMethod worker : WorkerMethod.findAll(beans)) {
            List<Calls> reached = classesOf(worker).stream()
                    .map(type -> byClass.computeIfAbsent(type, UncoveredCalls::read))
                    .toList();
            if (worker.onceKey().isEmpty() && reached.stream().noneMatch(calls -> calls.once)) {
                continue;
            }
            Transactional declared = AnnotatedElementUtils.findMergedAnnotation(worker.method(), Transactional.class);
            for (Calls calls : reached) {
                warn(calls.connect, "opens a connection of its own; if it writes there inside the once of " + worker
                        + ", a retry repeats that write. Use JdbcTemplate or DataSourceUtils.getConnection");
                if (declared == null || declared.isolation() != Isolation.SERIALIZABLE) {
                    warn(calls.isolate, "sets an isolation level, which Spring ignores inside the once of " + worker
                            + "; if it runs there, declare that level with @Transactional(isolation = ...) on the"
                            + " worker's method, or pass it to FtqTemplate.once");
                }
            }
        }
    }

    private void warn(Set<String> methods, String problem) {
        for (String method : methods) {
            if (logged.add(method + problem.substring(0, problem.indexOf(' ')))) {
                LOG.warn(method + " " + problem);
            }
        }
    }

    /** The application's classes are those that share the first two parts of the worker's package. */
    private Set<Class<?>> classesOf(WorkerMethod worker) {
        String[] parts = worker.method().getDeclaringClass().getPackageName().split("\\.");
        String own = parts.length < 2 ? parts[0] : parts[0] + "." + parts[1];
        Set<Class<?>> found = new HashSet<>();
        Set<String> seen = new HashSet<>();
        for (Deque<String> left = new ArrayDeque<>(List.of(worker.bean())); !left.isEmpty(); ) {
            String name = left.pop();
            Class<?> type = seen.add(name) ? typeOf(name) : Object.class;
            if (isOfApplication(type, own)) {
                left.addAll(List.of(beans.getDependenciesForBean(name)));
                for (; type != null && isOfApplication(type, own); type = type.getSuperclass()) {
                    found.add(type);
                }
            }
        }
        return found;
    }

    private Class<?> typeOf(String bean) {
        try {
            return ClassUtils.getUserClass(
                    Objects.requireNonNullElse(AutoProxyUtils.determineTargetClass(beans, bean), Object.class));
        } catch (BeansException notABean) {
            return Object.class;
        }
    }

    /** A DataSource opens connections for others. */
    private static boolean isOfApplication(Class<?> type, String own) {
        return (type.getPackageName() + ".").startsWith(own + ".")
                && !DataSource.class.isAssignableFrom(type)
                && !(type.getPackageName().startsWith("org.ftqueue.") && isOfLibrary(type));
    }

    private static boolean isOfLibrary(Class<?> type) {
        return Stream.of(FtqTemplate.class, FtqClient.class)
                .anyMatch(each -> Objects.equals(
                        each.getProtectionDomain().getCodeSource(), type.getProtectionDomain().getCodeSource()));
    }

    private static Calls read(Class<?> type) {
        Calls calls = new Calls();
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            if (file != null) {
                new ClassReader(file).accept(new Finder(type, calls), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
        } catch (IOException | RuntimeException unreadable) {
            LOG.debug("cannot read the class file of " + type.getName(), unreadable);
        }
        return calls;
    }

    private static final class Finder extends ClassVisitor {
        private final Class<?> type;
        private final Calls calls;

        Finder(Class<?> type, Calls calls) {
            super(SpringAsmInfo.ASM_VERSION);
            this.type = type;
            this.calls = calls;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            String method = type.getName() + "." + name.replaceAll("^lambda\\$|\\$\\d+$", "");
            return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
                private boolean atStart = name.startsWith("<") || name.equals("afterPropertiesSet");

                @Override
                public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    atStart |= AT_START.stream().anyMatch(annotation::endsWith);
                    return null;
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String called, String of, boolean onInterface) {
                    if (atStart) {
                        return;
                    } else if (called.equals("getConnection")
                            && (owner.endsWith("DataSource") || owner.equals("java/sql/DriverManager"))) {
                        calls.connect.add(method);
                    } else if (called.startsWith("setIsolationLevel") && owner.startsWith("org/springframework/")) {
                        calls.isolate.add(method);
                    } else if (called.equals("once") && owner.equals("org/ftqueue/spring/FtqTemplate")) {
                        calls.once = true;
                    }
                }
            };
        }
    }
}
