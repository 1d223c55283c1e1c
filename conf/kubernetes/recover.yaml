# Idle pods on the volumes of the stopped nodes, in which to run 'ftq recover'. docs/operating/halts.md has the steps.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: ftqueue-recover-n1
      labels: {app: ftqueue-recover}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: &user
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers: &containers
        - name: recover
          image: ftqueue:0.11.0
          command: [tini, --, sleep, infinity]
          workingDir: /var/lib/ftqueue
          # As much memory as a node has. The limit also fits a command with twice a node's heap.
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 3Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/ftqueue}
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: data-ftqueue-n1-0}}

  - apiVersion: v1
    kind: Pod
    metadata:
      name: ftqueue-recover-n2
      labels: {app: ftqueue-recover}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: *user
      containers: *containers
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: data-ftqueue-n2-0}}

  - apiVersion: v1
    kind: Pod
    metadata:
      name: ftqueue-recover-n3
      labels: {app: ftqueue-recover}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: *user
      containers: *containers
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: data-ftqueue-n3-0}}
