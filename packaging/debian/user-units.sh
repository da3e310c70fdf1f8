# Functions that stop and restart the per-user nodes, which also run from the package's jars. deb.sh copies them into the
# maintainer scripts.
stopped=/run/gridspace-stopped-users

# Stops the node of each user whose node is running or starting, and records the user.
stop_user_nodes() {
  for user in $(systemctl --no-legend --plain --state=running list-units 'user@*.service' | sed -n 's/^user@\([0-9]*\)\.service.*/\1/p'); do
    case "$(systemctl --user --machine "$user@" is-active gridspace.service 2> /dev/null)" in
      '' | inactive | failed) ;;
      *)
        echo "$user" >> "$stopped"
        systemctl --user --machine "$user@" stop gridspace.service || true
        ;;
    esac
  done
}

# Restarts the nodes that stop_user_nodes has stopped.
start_user_nodes() {
  [ -f "$stopped" ] || return 0
  for user in $(sort -u "$stopped"); do
    systemctl --user --machine "$user@" daemon-reload || true
    systemctl --no-block --user --machine "$user@" start gridspace.service || true
  done
  rm -f "$stopped"
}
