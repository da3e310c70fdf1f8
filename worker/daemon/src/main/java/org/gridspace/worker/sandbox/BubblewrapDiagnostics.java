package org.gridspace.worker.sandbox;

/**
 * Explains why bubblewrap cannot start a sandbox process and how to fix it, based on the last line that bubblewrap
 * printed. Stateless.
 */
final class BubblewrapDiagnostics {
    private static final String APPARMOR =
            "AppArmor denies bubblewrap all privileges in its user namespaces, which is the"
                    + " default since Ubuntu 23.10 (to load the AppArmor profile for bwrap: apt-get"
                    + " install apparmor-profiles, copy"
                    + " /usr/share/apparmor/extra-profiles/bwrap-userns-restrict to /etc/apparmor.d and run"
                    + " apparmor_parser -r on it; or run sysctl kernel.apparmor_restrict_unprivileged_userns=0)";

    private BubblewrapDiagnostics() {}

    /** Returns a one-line, human-readable explanation of bubblewrap's error message. */
    static String explain(String output) {
        if (output.contains("RTM_NEWADDR") || output.contains("uid map: Permission denied")) {
            return APPARMOR;
        }
        if (output.contains("namespace") && output.contains("No space left on device")) {
            return "this machine's limit on user namespaces has been reached (run"
                    + " sysctl user.max_user_namespaces=10000)";
        }
        if (output.contains("namespace") || output.contains("uid map") || output.contains("Failed to make / slave")) {
            return "user namespaces are not available (run sysctl"
                    + " kernel.unprivileged_userns_clone=1, or use a container that allows user namespaces): " + output;
        }
        if (output.contains("Can't find source path")) {
            return "the runtime image or a path that the policy grants is not"
                    + " accessible to the user that sandbox processes run as (make it readable by all users, or do not run the worker as root): "
                    + output;
        }
        if (output.contains("Unknown option")) {
            return "bubblewrap is older than 0.8.0 (upgrade it, or build a newer one into /usr/local/bin): " + output;
        }
        return "bubblewrap does not work on this machine: " + output;
    }
}
