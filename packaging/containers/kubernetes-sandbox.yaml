# Lets the workers of kubernetes.yaml create the namespaces of their sandbox, which the default seccomp and AppArmor profiles forbid.
# The baseline security standard refuses such pods.
#   kubectl patch deployment worker --patch-file kubernetes-sandbox.yaml
# On Ubuntu nodes, load packaging/apparmor/gridspace and use appArmorProfile: {type: Localhost, localhostProfile: gridspace}.
spec:
  template:
    spec:
      securityContext: {seccompProfile: {type: Unconfined}, appArmorProfile: {type: Unconfined}}
