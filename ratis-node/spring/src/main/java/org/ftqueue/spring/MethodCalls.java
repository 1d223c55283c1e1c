package org.ftqueue.spring;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;

/** What one method calls, as its class file tells. A lambda is a method with the name of the one around it. Confined to one thread. */
final class MethodCalls extends MethodVisitor {
    /** The annotations of methods that run before any job. */
    private static final Set<String> AT_START = Set.of("/PostConstruct;", "/Autowired;", "/Bean;");

    final Class<?> type;
    final String name;
    final Set<Call> calls = new HashSet<>();

    /** Whether it is synchronized, has such a block, or unlocks a lock of any library. */
    boolean locks;

    private boolean atStart;

    /** {@code owner} is the name of a class. */
    record Call(String owner, String method) {}

    private MethodCalls(Class<?> type, String method, int access) {
        super(SpringAsmInfo.ASM_VERSION);
        this.type = type;
        this.name = method.replaceAll("^lambda\\$|\\$\\d+$", "");
        this.locks = (access & Opcodes.ACC_SYNCHRONIZED) != 0;
        this.atStart = method.startsWith("<") || method.equals("afterPropertiesSet");
    }

    /** Returns the methods that this class declares and a job can run; none if its file cannot be read. Blocks. */
    static List<MethodCalls> of(Class<?> type) {
        List<MethodCalls> methods = new ArrayList<>();
        ClassVisitor visitor = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                methods.add(new MethodCalls(type, name, access));
                return methods.get(methods.size() - 1);
            }
        };
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            if (file != null) {
                new ClassReader(file).accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
        } catch (IOException | RuntimeException unreadable) {
            LogFactory.getLog(FtqWorker.class).debug("cannot read the class file of " + type.getName(), unreadable);
        }
        return methods.stream().filter(each -> !each.atStart).toList();
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
        atStart |= AT_START.stream().anyMatch(annotation::endsWith);
        return null;
    }

    @Override
    public void visitInsn(int opcode) {
        locks |= opcode == Opcodes.MONITORENTER;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String method, String descriptor, boolean onInterface) {
        locks |= method.equals("unlock");
        calls.add(new Call(owner.replace('/', '.'), method));
    }

    @Override
    public String toString() {
        return type.getName() + "." + name;
    }
}
