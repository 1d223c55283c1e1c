package org.ftqueue.it.release;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a program that was compiled against one jar, or is compiled again, misses in another. */
final class ApiComparison {
    private final Set<Break> broken = new LinkedHashSet<>();
    private final Predicate<String> isSealed;

    private ApiComparison(Predicate<String> isSealed) {
        this.isSealed = isSealed;
    }

    /**
     * Returns each change that breaks a program.
     *
     * @param isSealed whether programs cannot implement the interface of this name, so that it may get methods
     */
    static List<Break> broken(Path before, Path now, Predicate<String> isSealed) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        ApiComparison comparison = new ApiComparison(isSealed);
        new JarArchiveComparator(options)
                        .compare(new JApiCmpArchive(before.toFile(), "before"), new JApiCmpArchive(now.toFile(), "now"))
                        .stream()
                        .filter(type -> type.getChangeStatus() != JApiChangeStatus.NEW)
                        .forEach(comparison::look);
        return List.copyOf(comparison.broken);
    }

    private void look(JApiClass type) {
        String name = type.getFullyQualifiedName();
        look(name, name, type);
        look(name, name, type.getSuperclass());
        type.getInterfaces().forEach(one -> look(name, name + " implements " + one.getFullyQualifiedName(), one));
        type.getFields().forEach(field -> look(name, name + "." + field.getName(), field));
        type.getConstructors().forEach(constructor -> lookAtAll(name, constructor));
        type.getMethods().forEach(method -> {
            lookAtAll(name, method);
            look(name, member(name, method), method.getReturnType());
        });
    }

    private void lookAtAll(String type, JApiBehavior member) {
        look(type, member(type, member), member);
        member.getParameters().forEach(parameter -> look(type, member(type, member), parameter));
    }

    private static String member(String type, JApiBehavior member) {
        return type + "." + member.getName()
                + member.getParameters().stream()
                        .map(parameter -> parameter.getType())
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    private void look(String type, String member, JApiCompatibility compared) {
        for (JApiCompatibilityChange change : compared.getCompatibilityChanges()) {
            // The second is how japicmp names a new element of an annotation.
            boolean added = change.getType() == JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE
                    || change.getType() == JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_TO_CLASS;
            if (!(change.isBinaryCompatible() && change.isSourceCompatible()) && !(added && isSealed.test(type))) {
                String what = change.getType().name().toLowerCase(Locale.ROOT).replace('_', ' ');
                broken.add(new Break(member.replaceFirst("\\(.*", ""), member + ": " + what));
            }
        }
    }
}
