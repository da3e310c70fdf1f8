package org.gridspace.worker.sandbox;

/** What is missing when bubblewrap doesn't start a child, and how to get it, from the last line that it printed. No state. */
final class BubblewrapFailure {
    private static final String APPARMOR =
            "AppArmor leaves bubblewrap no rights in its user namespaces, as on Ubuntu from 23.10 on (load its profile"
                    + " for bwrap: apt-get install apparmor-profiles, copy"
                    + " /usr/share/apparmor/extra-profiles/bwrap-userns-restrict to /etc/apparmor.d and give it to"
                    + " apparmor_parser -r; or sysctl kernel.apparmor_restrict_unprivileged_userns=0)";

    private BubblewrapFailure() {}

    /** One line for people. */
    static String explain(String said) {
        if (said.contains("RTM_NEWADDR") || said.contains("uid map: Permission denied")) {
            return APPARMOR;
        }
        if (said.contains("namespace") && said.contains("No space left on device")) {
            return "this machine allows no more user namespaces (sysctl user.max_user_namespaces=10000)";
        }
        if (said.contains("namespace") || said.contains("uid map") || said.contains("Failed to make / slave")) {
            return "user namespaces are not available (sysctl kernel.unprivileged_userns_clone=1; in a container, one"
                    + " that allows them): " + said;
        }
        if (said.contains("Can't find source path")) {
            return "a path that the policy grants, or the runtime image, is out of reach of the user that children run"
                    + " as: "
                    + said;
        }
        if (said.contains("Unknown option")) {
            return "bubblewrap is older than 0.8.0: " + said;
        }
        return "bubblewrap does not work here: " + said;
    }
}
