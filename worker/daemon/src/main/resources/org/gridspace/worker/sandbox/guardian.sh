# A sandbox's guardian: what a worker can't do any more when it was killed with -9.
#
# It sleeps on its standard input, a pipe whose other end only the worker has. When the worker is gone it kills every
# process of this sandbox's and removes the sandbox's folder. A process belongs to the sandbox if its command line has
# the option -Dgridspace.sandbox=NAME:NUMBER: of the child's JVM, which all stages of its start have among their
# arguments. A process may change its image just when it is looked for, so once is not enough.
#
# Arguments: the folder that the sandbox's folder is in; its NAME without the first letter, so that nothing here has the
# whole name in its own command line. Lines from the worker: "child NUMBER" (kill that one, which did not get as far as
# to die with its worker), "end" (the worker ends in order). Plain POSIX sh; grep and sleep are the only programs.

trap '' HUP INT QUIT TERM PIPE TSTP USR1 USR2
PATH=/usr/bin:/bin:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
folder=$1/g$2
mark="-Dgridspace[.]sandbox=[g]$2:"

# Kills what has the mark $1, until nothing had it for $2 looks in a row; gives up after 400 looks, some 20 seconds.
sweep() {
  quiet=0
  looks=0
  while [ "$quiet" -lt "$2" ] && [ "$looks" -lt 400 ]; do
    quiet=$((quiet + 1))
    looks=$((looks + 1))
    for file in $(grep -ls -e "$1" /proc/[0-9]*/cmdline); do
      pid=${file#/proc/}
      kill -9 "${pid%/cmdline}" 2> /dev/null
      quiet=0
    done
    sleep 0.03 2> /dev/null || sleep 1
  done
}

looks_at_the_end=30 # about a second: a process may have been on its way when the worker was killed
while read -r word number; do
  case $word in
    child) sweep "$mark$number:" 2 ;;
    end) looks_at_the_end=2 && break ;;
  esac
done
chmod 700 "$folder/inputs" 2> /dev/null # or nobody could list it, to remove it
rm -rf "$folder" # without it nothing new gets as far as a JVM
sweep "$mark" "$looks_at_the_end"
rm -rf "$folder"
