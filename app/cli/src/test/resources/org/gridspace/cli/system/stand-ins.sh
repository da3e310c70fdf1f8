#!/bin/bash
# Stands in for systemctl, apt-get, scp and ssh on the simulated machines of ProductionIT, under the name by which it is called.
set -eu

# setting UNIT NAME: prints the values of a setting.
setting() {
  sed -n "s/%i/${1#*@}/; s/^$2=//p" "/usr/lib/systemd/system/${1/@*/@}.service"
}

is_active() { [ -f "/run/units/$1.pid" ] && grep -qs '^State:\s[^Z]' "/proc/$(cat "/run/units/$1.pid")/status"; }

# as_service UNIT COMMAND: replaces this shell by a command, with the unit's user, environment and working directory.
as_service() {
  user=$(setting "$1" User)
  directory=$(setting "$1" WorkingDirectory)
  file=$(setting "$1" EnvironmentFile)
  mapfile -t variables < "${file:-/dev/null}"
  exec setpriv --reuid "$user" --regid "$(id -g "$user")" --init-groups --no-new-privs env -i -C "${directory:-/}" PATH=/usr/bin:/bin \
    HOME="$(getent passwd "$user" | cut -d : -f 6)" JAVA_HOME="$JAVA_HOME" JDK_JAVA_OPTIONS="$JDK_JAVA_OPTIONS" \
    $(setting "$1" Environment) "${variables[@]}" sh -c "exec $2"
}

start() {
  if ! is_active "$1"; then
    for cache in $(setting "$1" CacheDirectory); do install -d -o "$(setting "$1" User)" "/var/cache/$cache"; done
    for state in $(setting "$1" StateDirectory); do install -d -o "$(setting "$1" User)" "/var/lib/$state"; done
    (as_service "$1" "$(setting "$1" ExecStartPre)")
    : > "/run/units/$1.log"
    output=/run/units/$1.log
    [ "$(setting "$1" StandardOutput)" != null ] || output=/dev/null
    (as_service "$1" "$(setting "$1" ExecStart)") < /dev/null >> "$output" 2>> "/run/units/$1.log" &
    echo $! > "/run/units/$1.pid"
    while [ "$(setting "$1" Type)" = notify ] && ! grep -q '^READY ' "/run/units/$1.log"; do
      is_active "$1"
      sleep 0.1
    done
  fi
  for wanted in $(cat "/run/units/$1.wants" 2> /dev/null); do (start "$wanted"); done
}

# stop UNIT SIGNAL
stop() {
  for other in $(ls /run/units | sed -n 's/\.pid$//p'); do
    [ "$(setting "$other" PartOf)" != "$1.service" ] || (stop "$other" "$2")
  done
  ! is_active "$1" || kill "-$2" "$(cat "/run/units/$1.pid")"
  while is_active "$1"; do sleep 0.1; done
  rm -f "/run/units/$1.pid"
}

case "${0##*/}" in
  apt-get) exec dpkg --force-depends "--$1" "${@:2}" ;;
  scp) # /run/machines/NAME links to the root directory of that machine
    set -- "${@/#root@//run/machines/}"
    exec cp "${@/:\///}"
    ;;
  ssh) exec chroot "/run/machines/${1#root@}" "${@:2}" ;;
esac

unit=${*: -1}
unit=${unit%.service}
case " $* " in
  *' enable --now '*)
    echo "$unit" >> "/run/units/$(basename "$(setting "$unit" WantedBy)" .service).wants"
    start "$unit"
    ;;
  *' start '*) start "$unit" ;;
  *' stop '*) stop "$unit" TERM ;;
  *' kill '*) stop "$unit" KILL ;;
  *' is-active '*) is_active "$unit" ;;
  *' is-enabled '*) echo enabled ;;
  *' daemon-reload '* | *' list-units '* | *' preset '*) ;;
  *) echo "not simulated: systemctl $*" >&2 && exit 1 ;;
esac
