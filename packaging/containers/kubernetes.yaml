# A secured grid with a tracker, three hosts that replicate the space `jobs`, and workers. See docs/operations/containers.md.
#   ./keys.sh tracker-0.gridspace
#   for file in keys/*.tar; do kubectl create secret generic "gridspace-$(basename "$file" .tar)" --from-file "$file"; done
#   kubectl apply -f kubernetes.yaml
# Each member has its own Secret. Only the tracker's Secret contains the key of the certificate authority.
apiVersion: v1
kind: Service
metadata:
  name: gridspace
spec:
  clusterIP: None
  publishNotReadyAddresses: true # a member must resolve its own host name before it is ready
  selector: {gridspace: reached}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tracker
spec:
  serviceName: gridspace
  replicas: 1
  selector:
    matchLabels: {app: gridspace-tracker}
  template:
    metadata:
      labels: {app: gridspace-tracker, gridspace: reached}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, fsGroup: 416, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: tracker
          image: gridspace:latest
          imagePullPolicy: IfNotPresent
          args: [tracker, --host, tracker-0.gridspace]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          readinessProbe: {tcpSocket: {port: 4160}}
          resources: {requests: {cpu: 100m, memory: 256Mi}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/gridspace}
            - {name: keys, mountPath: /run/secrets/keys.tar, subPath: tracker.tar, readOnly: true}
      volumes:
        - {name: keys, secret: {secretName: gridspace-tracker}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: host
spec:
  serviceName: gridspace
  replicas: 3
  podManagementPolicy: Parallel # a replicated space starts only when a majority of its hosts is running
  selector:
    matchLabels: {app: gridspace-host}
  template:
    metadata:
      labels: {app: gridspace-host, gridspace: reached}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, fsGroup: 416, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: gridspace-host}}
      containers:
        - name: host
          image: gridspace:latest
          imagePullPolicy: IfNotPresent
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: GRIDSPACE_READY_FILE, value: /tmp/ready} # a restarted container has a new /tmp
          command:
            - sh
            - -c
            - |
              if [ "$POD" = host-0 ]; then set -- jobs --replicas 3; else set -- "$POD"; fi
              exec /entrypoint space "$@" --host "$POD.gridspace" --data /var/lib/gridspace/space
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          # A host is ready when its replicas have caught up. A rolling update waits for that before it continues.
          readinessProbe: {exec: {command: [test, -e, /tmp/ready]}, periodSeconds: 2}
          # Without a request for CPU, busy workers on the same node would starve a host.
          resources: {requests: {cpu: 250m, memory: 1Gi}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/gridspace}
            - {name: keys, mountPath: /run/secrets/keys.tar, subPathExpr: $(POD).tar, readOnly: true}
      volumes:
        - name: keys # the pods share this template, and each mounts only its own file
          projected:
            sources: [{secret: {name: gridspace-host-0}}, {secret: {name: gridspace-host-1}}, {secret: {name: gridspace-host-2}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: host
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: gridspace-host}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
spec:
  replicas: 2
  selector:
    matchLabels: {app: gridspace-worker}
  template:
    metadata:
      labels: {app: gridspace-worker}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # With these profiles, a worker runs only its owner's tasks. kubernetes-sandbox.yaml allows the full sandbox.
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: worker
          image: gridspace:latest
          imagePullPolicy: IfNotPresent
          args: [worker]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {cpu: "2", memory: 6Gi}
          volumeMounts:
            - {name: keys, mountPath: /run/secrets/keys.tar, subPath: workers.tar, readOnly: true}
      volumes:
        - {name: keys, secret: {secretName: gridspace-workers}}
