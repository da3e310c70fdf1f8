package org.gridspace.local.launch;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Gives a shell the environment of a login, and runs the user's setup commands in it. A profile is written for a person at a terminal, so
 * it gets no input, its output is discarded, and it can neither end nor replace the shell. If it starts another shell, or if the account
 * has another one, the variables of that shell are taken over. Stateless.
 */
final class LoginShell {
    /** The shell is interactive, because a {@code .bashrc} usually stops early otherwise. On a terminal, it would take that over. */
    private static final String START = """
            export gs_given_marker="$gs_marker" gs_given_setup="$gs_setup"
            command -v bash > /dev/null || exec sh -c "$gs_login" 9>&2
            (: < /dev/tty) 2> /dev/null && gs_mode=-l || gs_mode=-il
            exec bash --noprofile --norc $gs_mode -c "$gs_login" 9>&2 2> /dev/null
            """;

    /** The text of {@code gs_line} means the same in all shells. Folders that the login removes from the path are put back. */
    private static final String LOGIN = """
            exec 2>&9 9>&-
            gs_marker=$gs_given_marker gs_setup=$gs_given_setup gs_path=$PATH gs_folder=$PWD gs_other=
            unset gs_given_marker gs_given_setup
            gs_java=$(command -v "${JAVA_HOME-}/bin/java" || command -v java)
            export PATH HOME="${HOME:-$(echo ~)}"
            gs_adopt() {
              gs_line="$1 /bin/sh -c 'echo; echo GS_BEGIN; export -p; echo GS_END'"
              shift
              case ${1##*/} in bash | zsh | fish | *ksh) gs_other=$1; set -- "$@" -i -c "$gs_line" ;; *csh) gs_other=$1 ;; esac
              gs_found=$(echo "$gs_line" | gs_text=$gs_setup "$@" 2> /dev/null | sed -n '/^GS_END$/q; /^GS_BEGIN$/,$p')
              [ -n "$gs_found" ] && command eval "${gs_found#GS_BEGIN}"
            }
            gs_exec() {
              [ "${1-}" != -l ] || shift
              [ "${BASHPID:-$$}" = $$ ] || { "$@"; exit; }
              [ $# = 0 ] || gs_adopt '' "$@"
            }
            {
              shopt -s expand_aliases; enable -n exec
              gs_how=gs_exec gs_end=return # a function of the profile keeps what an alias stood for
              alias exec='${gs_how:-exec}' exit='${gs_end:-exit}' logout='${gs_end:-logout}'
              [ ! -r /etc/profile ] || command . /etc/profile
              for gs_file in ${BASH:+.bash_profile .bash_login} .profile; do
                [ ! -r "$HOME/$gs_file" ] || { command . "$HOME/$gs_file"; break; }
              done
              set +eu
              case ${SHELL##*/} in zsh | fish | *csh | *ksh) gs_adopt '' "$SHELL" -l ;; esac
              unalias exec exit logout; unset gs_how gs_end; enable exec; command cd "$gs_folder"
              IFS=:; gs_lost=
              for gs_file in $gs_path; do case :$PATH: in *:"$gs_file":*) ;; *) gs_lost=$gs_lost$gs_file: ;; esac; done
              unset IFS; PATH=$gs_lost$PATH
            } < /dev/null > /dev/null 2>&1
            { eval "$gs_setup" || { [ -n "$gs_other" ] && gs_adopt 'eval "$gs_text" &&' "$gs_other" -l; }; } < /dev/null >&2 ||
              { printf '\\n%sFAILED\\n' "$gs_marker"; exec false; }
            unset gs_text
            export JAVA_HOME gs_earlier_java="$gs_java"
            printf '\\n%sLOGIN %s\\n' "$gs_marker" "$$@$(uname -n)"
            exec "${BASH:-sh}"
            """;

    private LoginShell() {}

    /**
     * Returns when the shell is ready for the next script.
     *
     * @param setup the user's commands
     */
    static void enter(Shell shell, List<String> setup) throws IOException {
        String commands =
                setup.stream().map(each -> "eval " + Shell.quote(each)).collect(Collectors.joining(" && "));
        shell.run("gs_setup=" + Shell.quote(commands) + " gs_login=" + Shell.quote(LOGIN) + "\n" + START);
        if (shell.answer().equals("FAILED")) {
            throw new WorkerInstaller.Failure(
                    "the setup command has failed (" + shell.whyEnded() + "). Try it after logging in to that machine");
        }
    }
}
