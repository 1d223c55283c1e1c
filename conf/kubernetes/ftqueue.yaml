# Three nodes with certificates, for Kubernetes 1.28 or newer. docs/containers.md says what to create before, and what to do with a
# lost volume.
apiVersion: v1
kind: Service
metadata:
  name: ftqueue
  labels: {app: ftqueue}
spec:
  # Gives each pod a name, such as ftqueue-1.ftqueue. Nodes have to find each other before any is ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: ftqueue}
  ports:
    - {name: raft, port: 7101}
    - {name: binary, port: 7201}
    - {name: http, port: 7301}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ftqueue
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: ftqueue}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ftqueue
  labels: {app: ftqueue}
spec:
  serviceName: ftqueue
  replicas: 3
  # The pod ftqueue-1 is node n1.
  ordinals: {start: 1}
  # The first node is ready only once there is a second one. Updates still go pod by pod.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: ftqueue}
  template:
    metadata:
      labels: {app: ftqueue}
    spec:
      # Two nodes on one machine fail together. DoNotSchedule forbids that.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: ftqueue}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Draining, then stopping.
      terminationGracePeriodSeconds: 60
      containers:
        - name: node
          image: ftqueue:0.3.0
          # A node that finds its volume empty waits to be added, unless it is the first start of all.
          command: [bash, -c, 'exec ftq node start --config /etc/ftqueue/cluster.yaml --id "$NODE" "${FIRST_START:---join}"']
          env:
            - name: INDEX
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - name: NODE
              value: n$(INDEX)
            - name: FIRST_START
              valueFrom: {configMapKeyRef: {name: ftqueue-first-start, key: option, optional: true}}
            # Half of the memory below is heap. A pod has a new address after each start, and Java would keep the old one for 30 s.
            - name: FTQ_NODE_OPTS
              value: -XX:MaxRAMPercentage=50 -Dsun.net.inetaddr.ttl=5
            # What 'kubectl exec ftqueue-1 -- ftq …' talks to, and as whom.
            - name: FTQ_CONNECT
              value: ftqueue-1.ftqueue:7201,ftqueue-2.ftqueue:7201,ftqueue-3.ftqueue:7201
            - name: FTQ_CERTIFICATE
              value: /etc/ftqueue/certs/$(NODE).pem
          ports:
            - {name: raft, containerPort: 7101}
            - {name: binary, containerPort: 7201}
            - {name: http, containerPort: 7301}
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          startupProbe:
            httpGet: {path: /livez, port: http, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: http, scheme: HTTPS}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec: {command: [bash, -c, 'ftq cluster drain "$NODE" --deadline 30s']}
          volumeMounts:
            - {name: data, mountPath: /var/lib/ftqueue}
            - {name: cluster, mountPath: /etc/ftqueue/cluster.yaml, subPath: cluster.yaml}
            - {name: certificates, mountPath: /etc/ftqueue/certs}
      volumes:
        - name: cluster
          configMap: {name: ftqueue}
        - name: certificates
          secret: {secretName: ftqueue-certificates, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
