package org.ftqueue.it.release;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ClassFile;
import javassist.bytecode.Descriptor;
import javassist.bytecode.FieldInfo;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.SignatureAttribute;

/**
 * The signatures of Java libraries. The classes are read as files, because the dependencies of the starter are not on this class path.
 *
 * @param types the public types, by their binary names
 */
record JavaApi(SortedMap<String, ClassFile> types) {
    /** The modules below {@code ratis-node} that programs depend on. */
    static final List<String> LIBRARIES = List.of("client", "outbox", "spring", "testing");

    private static final Pattern API =
            Pattern.compile("org\\.ftqueue\\.(api|client|tls|outbox|spring|testing)\\.[\\w$]+");
    private static final Pattern TYPE = Pattern.compile("L(org/ftqueue/[\\w/$]+)");
    private static final Set<String> ATTRIBUTES =
            Set.of("Signature", "Exceptions", "InnerClasses", "ConstantValue", "Deprecated");

    static JavaApi ofThisBuild() throws IOException {
        return in(LIBRARIES.stream().map(JavaApi::classes).toList());
    }

    static Path classes(String library) {
        return Path.of("..", "ratis-node", library, "target", "classes");
    }

    static JavaApi in(List<Path> directories) throws IOException {
        SortedMap<String, ClassFile> types = new TreeMap<>();
        for (Path directory : directories) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file :
                        files.filter(one -> one.toString().endsWith(".class")).toList()) {
                    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
                        ClassFile type = new ClassFile(in);
                        if (AccessFlag.isPublic(type.getAccessFlags())
                                && API.matcher(type.getName()).matches()) {
                            types.put(type.getName(), type);
                        }
                    }
                }
            }
        }
        return new JavaApi(types);
    }

    /** Returns the types that the code names or that shown members take or return, each with only its shown members. Changes this API. */
    JavaApi keepShown(ShownCode code) {
        SortedMap<String, ClassFile> shown = new TreeMap<>();
        for (String name : types.keySet()) {
            if (Stream.of(name.substring(name.lastIndexOf('.') + 1).split("\\$"))
                    .allMatch(code::names)) {
                show(name, code, shown);
            }
        }
        return new JavaApi(shown);
    }

    private void show(String name, ShownCode code, SortedMap<String, ClassFile> shown) {
        ClassFile type = types.get(name);
        if (type == null || shown.put(name, type) != null) {
            return;
        }
        type.getMethods().removeIf(method -> isHidden(method.getAccessFlags()) || !isShown(type, method, code));
        type.getFields().removeIf(field -> isHidden(field.getAccessFlags()) || !isShown(field, code));
        String outer = name.replaceFirst("\\$\\w+$", "");
        Stream.of(
                        Stream.of(outer, type.getSuperclass()),
                        Stream.of(type.getInterfaces()),
                        type.getMethods().stream().flatMap(one -> typesIn(one.getDescriptor(), one.getAttributes())),
                        type.getFields().stream().flatMap(one -> typesIn(one.getDescriptor(), one.getAttributes())))
                .flatMap(names -> names)
                .forEach(reached -> show(reached, code, shown));
    }

    private static boolean isShown(FieldInfo field, ShownCode code) {
        return code.names(field.getName()) || (field.getAccessFlags() & AccessFlag.ENUM) != 0;
    }

    private static boolean isShown(ClassFile type, MethodInfo method, ShownCode code) {
        int parameters = Descriptor.numOfParameters(method.getDescriptor());
        if (method.isConstructor()) {
            // The manual says to throw an exception, and need not show its arguments.
            String name = type.getName().replaceFirst(".*[.$]", "");
            return code.calls(name, parameters) || name.endsWith("Exception");
        }
        boolean isComponent = type.getSuperclass().equals("java.lang.Record")
                && parameters == 0
                && type.getFields().stream().anyMatch(field -> field.getName().equals(method.getName()));
        boolean mustBeImplemented = (method.getAccessFlags() & AccessFlag.ABSTRACT) != 0 && !isSealed(type);
        return code.names(method.getName()) || isComponent || mustBeImplemented;
    }

    /** Writes the signatures without their code, which it removes from this API. The same types make the same bytes. */
    Path write(Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (ClassFile type : types.values()) {
                JarEntry entry = new JarEntry(type.getName().replace('.', '/') + ".class");
                entry.setTime(0);
                out.putNextEntry(entry);
                type.getFields().stream().map(FieldInfo::getAttributes).forEach(JavaApi::strip);
                type.getMethods().stream().map(MethodInfo::getAttributes).forEach(JavaApi::strip);
                strip(type.getAttributes());
                type.compact();
                type.write(new DataOutputStream(out));
                out.closeEntry();
            }
        }
        return jar;
    }

    /** Returns the changes that break a program that was written for the signatures in a jar. Changes this API, as {@link #write} does. */
    List<Break> breaksOf(Path before, Path scratchJar) throws IOException {
        // An annotation may get elements with defaults, which JavaApiTest checks.
        Set<String> mayGetMethods = types.values().stream()
                .filter(type -> isSealed(type) || isAnnotation(type))
                .map(ClassFile::getName)
                .collect(Collectors.toSet());
        return ApiComparison.broken(before, write(scratchJar), mayGetMethods::contains);
    }

    static boolean isAnnotation(ClassFile type) {
        return (type.getAccessFlags() & AccessFlag.ANNOTATION) != 0;
    }

    private static void strip(List<AttributeInfo> attributes) {
        attributes.removeIf(attribute -> !ATTRIBUTES.contains(attribute.getName()));
    }

    private static boolean isSealed(ClassFile type) {
        return type.getAttribute("PermittedSubclasses") != null;
    }

    private static Stream<String> typesIn(String descriptor, List<AttributeInfo> attributes) {
        return Stream.concat(
                        Stream.of(descriptor),
                        attributes.stream()
                                .filter(SignatureAttribute.class::isInstance)
                                .map(generic -> ((SignatureAttribute) generic).getSignature()))
                .flatMap(signature -> TYPE.matcher(signature).results())
                .map(type -> type.group(1).replace('/', '.'));
    }

    private static boolean isHidden(int flags) {
        return (flags & (AccessFlag.PUBLIC | AccessFlag.PROTECTED)) == 0 || (flags & AccessFlag.SYNTHETIC) != 0;
    }
}
