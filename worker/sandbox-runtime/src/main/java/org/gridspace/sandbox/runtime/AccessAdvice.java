package org.gridspace.sandbox.runtime;

import java.io.File;
import java.nio.file.Path;
import org.gridspace.travel.ProgramEnvironment;

/** Words what the sandbox has kept a task from, with the option and the policy line that allow it. Stateless. */
final class AccessAdvice {
    static final String HOME_IS_SCRATCH =
            ". If the path comes from user.home, which is /tmp in a task, build it in the program instead";

    private static final String START = ProgramEnvironment.SANDBOX_NOTICE;

    private AccessAdvice() {}

    static String hidden(Path folder, boolean isFolder) {
        return START + "hides " + folder + " from tasks." + remedy(folder, isFolder, "read", "read")
                + " For other machines, use the job option input";
    }

    static String neverShown(Path path) {
        return START + "hides the files in " + path + " from tasks, and no policy can grant that folder as a whole."
                + " Pass the files as GridFile values or with the job option input, or use gridspace run --unconfined";
    }

    static String missingInOwnHome(Path scratch, Path path) {
        return START + "gives each process its own home and temporary folder, " + scratch
                + ", so a task does not find the program's files in " + path
                + ". Build the path in the program instead of from user.home or java.io.tmpdir";
    }

    static String readOnly(Path folder, boolean isFolder) {
        return START + "does not let tasks write to " + folder + "."
                + remedy(folder, isFolder, "write", isFolder ? "read,write,delete" : "read,write");
    }

    static String readOnlyInput() {
        return START + "does not let tasks change an input or the path() of a GridFile, and no option allows it."
                + " Work on a copy, such as file.saveIn(GridFile.tempFolder()), and return it with GridFile.of(copy)";
    }

    private static String remedy(Path path, boolean isFolder, String option, String actions) {
        return " Allow it with LocalOptions.builder()." + option + "(...) or gridspace run --" + option + " " + path
                + ", or in a worker's policy with: permission java.io.FilePermission \"" + path
                + (isFolder ? File.separator + "-" : "") + "\", \"" + actions + "\";";
    }

    static String withoutWorkingDirectory() {
        return START
                + "does not give tasks the program's working directory, so relative paths lead nowhere. Use absolute paths"
                + " that LocalOptions.builder().read(...), write(...) or the worker's policy grants, or the job option input";
    }

    static String leftInScratch(Path scratch) {
        return START + "gives each process its own " + scratch
                + ", which is also its home folder, and discards the files that a task has left there."
                + " Return GridFile.of(path), or write them to a folder that LocalOptions.builder().write(...), gridspace run --write"
                + " or a java.io.FilePermission in the worker's policy grants";
    }

    static String closedAddress(String address) {
        return START
                + "lets tasks connect only to hosts that are explicitly allowed, also on localhost. Use LocalOptions.builder().network(\""
                + address
                + "\") or gridspace run --unconfined, or in a worker's policy: permission java.net.SocketPermission \""
                + address + "\", \"connect\";";
    }

    static String withoutScratchSpace() {
        return START
                + "gives tasks no temporary space. Allow it in the worker's policy with: permission java.io.FilePermission \"${gridspace.scratch}/-\", \"read,write,delete\";";
    }

    static String withoutPrograms() {
        return START
                + "does not let tasks start programs. Allow it with LocalOptions.builder().programs() or gridspace run --programs,"
                + " or start your own workers with programs.policy, whose clause for the owner has: permission java.io.FilePermission \"/usr/-\", \"read,execute\";";
    }
}
