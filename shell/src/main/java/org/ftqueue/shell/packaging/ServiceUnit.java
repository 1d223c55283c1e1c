package org.ftqueue.shell.packaging;

/**
 * The systemd unit of the Debian package: that of the distribution, but with the paths and the user of the package, and without the
 * instructions for installing it by hand.
 */
final class ServiceUnit {

    private ServiceUnit() {}

    static String ofPackage(String unit) {
        String settings = unit.substring(unit.indexOf("[Unit]"));
        settings = replaced(settings, "/usr/local/ftqueue/", "/usr/share/ftqueue/")
                .replace("/usr/share/ftqueue/bin/ftq ", "/usr/bin/ftq ")
                .replace("\nDynamicUser=yes\n", "\nUser=ftqueue\nGroup=ftqueue\n");
        return replaced(
                settings,
                "\n[Service]\n",
                "Documentation=man:ftq(1) file:/usr/share/doc/ftqueue/operating/installing.md\n\n[Service]\n");
    }

    private static String replaced(String text, String old, String now) {
        if (text.indexOf(old) < 0 || text.indexOf(old) != text.lastIndexOf(old)) {
            throw new IllegalArgumentException("the unit must have this exactly once: " + old.strip());
        }
        return text.replace(old, now);
    }
}
