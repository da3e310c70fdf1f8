package org.gridspace.console.command;

import java.io.IOException;
import java.time.Clock;
import java.util.Locale;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.tracker.authority.Authority;

/** This machine's keys, for the commands that make and change them. */
final class OwnKeys {
    private OwnKeys() {}

    /** The folder, which has to have no keys yet. */
    static KeyFolder empty() throws IOException {
        KeyFolder folder = folder();
        if (folder.hasKeys()) {
            Member member = Membership.in(folder, Clock.systemUTC()).member();
            throw new CommandFailed(
                    ExitCode.TAKEN,
                    "this machine is " + member + " in " + member.grid() + " already; to leave that grid, move "
                            + folder.path() + " away");
        }
        return folder;
    }

    /** The grid's authority, which has to be on this machine. */
    static Authority authority() throws IOException {
        KeyFolder folder = folder();
        if (!folder.hasKeys()) {
            throw Misuse.of("there are no keys in " + folder.path() + ": `gridspace keys init GRID` begins a grid");
        }
        Authority authority = Authority.of(Membership.in(folder, Clock.systemUTC()))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.DENIED,
                        "the grid's authority isn't here: do this on the machine where `gridspace keys init` was run"));
        authority.tend();
        return authority;
    }

    private static KeyFolder folder() {
        return Keys.folder().orElseThrow(() -> Misuse.of(Keys.VARIABLE + " says that no keys are to be used"));
    }

    /** A name as it was typed, in small letters. */
    static String name(String typed) {
        return Misuse.told(() -> Member.requireName(typed.toLowerCase(Locale.ROOT)));
    }
}
