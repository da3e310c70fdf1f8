# A secured grid with a tracker, three hosts that replicate the space `jobs`, and workers. See docs/operations/containers.md.
#   ./keys.sh tracker && docker compose up --detach --scale worker=4
name: gridspace

x-member: &member
  image: gridspace:latest
  pull_policy: never
  restart: unless-stopped
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  tracker:
    <<: *member
    command: [tracker, --host, tracker]
    secrets: [{source: tracker, target: keys.tar}]
    volumes: ["tracker:/var/lib/gridspace"]

  host-0:
    <<: *member
    command: [space, jobs, --host, host-0, --data, /var/lib/gridspace/space, --replicas, "3"]
    secrets: [{source: host-0, target: keys.tar}]
    volumes: ["host-0:/var/lib/gridspace"]
    depends_on: [tracker]

  host-1:
    <<: *member
    command: [space, host-1, --host, host-1, --data, /var/lib/gridspace/space]
    secrets: [{source: host-1, target: keys.tar}]
    volumes: ["host-1:/var/lib/gridspace"]
    depends_on: [tracker]

  host-2:
    <<: *member
    command: [space, host-2, --host, host-2, --data, /var/lib/gridspace/space]
    secrets: [{source: host-2, target: keys.tar}]
    volumes: ["host-2:/var/lib/gridspace"]
    depends_on: [tracker]

  worker:
    <<: *member
    command: [worker]
    secrets: [{source: workers, target: keys.tar}]
    # The sandbox creates namespaces, which Docker's default seccomp and AppArmor profiles forbid. With those profiles, a worker
    # runs only its owner's tasks.
    # On an Ubuntu host, load packaging/apparmor/gridspace and set GRIDSPACE_APPARMOR=gridspace.
    security_opt: ["no-new-privileges:true", "seccomp=unconfined", "apparmor=${GRIDSPACE_APPARMOR:-unconfined}"]
    depends_on: [tracker]
    deploy:
      replicas: 2

secrets:
  tracker: {file: keys/tracker.tar}
  host-0: {file: keys/host-0.tar}
  host-1: {file: keys/host-1.tar}
  host-2: {file: keys/host-2.tar}
  workers: {file: keys/workers.tar}

volumes:
  tracker:
  host-0:
  host-1:
  host-2:
