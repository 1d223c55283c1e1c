# Three nodes with certificates, for Kubernetes 1.28 or newer. docs/operating/containers.md says what to create before, how to update, and what to
# do with a lost volume.
#
# Each node is a StatefulSet of one pod, because all pods of a StatefulSet mount the same secret, and a node must get no key but its
# own. They stand in one List, so that n2 and n3 can refer (*name) to what n1 defines (&name).
apiVersion: v1
kind: List
items:
  # Gives each pod a name, such as ftqueue-n1-0.ftqueue. Nodes have to find each other before any is ready.
  - apiVersion: v1
    kind: Service
    metadata:
      name: ftqueue
      labels: {app: ftqueue}
    spec:
      clusterIP: None
      publishNotReadyAddresses: true
      selector: {app: ftqueue}
      ports:
        - {name: raft, port: 7101}
        - {name: binary, port: 7201}
        - {name: http, port: 7301}
        - {name: grpc, port: 7401}
        - {name: sqs, port: 7601}

  # For clients: one address that leads to ready nodes only. For clients outside the cluster, change the type to LoadBalancer.
  - apiVersion: v1
    kind: Service
    metadata:
      name: ftqueue-client
      labels: {app: ftqueue}
    spec:
      type: ClusterIP
      selector: {app: ftqueue}
      ports:
        - {name: binary, port: 7201}
        - {name: grpc, port: 7401}
        - {name: sqs, port: 7601}

  # Evictions leave a majority. With five nodes, make it 4.
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: ftqueue
    spec:
      minAvailable: 2
      selector:
        matchLabels: {app: ftqueue}

  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: ftqueue-n1
      labels: {app: ftqueue}
    spec:
      serviceName: ftqueue
      replicas: 1
      # A changed template restarts nothing: a rolling update would stop a node while another one is down.
      updateStrategy: {type: OnDelete}
      selector:
        matchLabels: {app: ftqueue, node: n1}
      template:
        metadata:
          labels: {app: ftqueue, node: n1}
        spec:
          # Two nodes on one machine would fail together. For a trial on fewer than three machines, delete the required rule.
          affinity: &apart
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: {app: ftqueue}
              preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm:
                    topologyKey: topology.kubernetes.io/zone
                    labelSelector:
                      matchLabels: {app: ftqueue}
          # Zones are only preferred, since machines may have none, and an existing volume cannot leave its zone. DoNotSchedule requires them.
          topologySpreadConstraints: &spread
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: ScheduleAnyway
              labelSelector:
                matchLabels: {app: ftqueue}
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext: &user
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          # Draining, then stopping.
          terminationGracePeriodSeconds: 60
          containers: &containers
            - name: node
              image: ftqueue:0.11.0
              # A node that finds its volume empty waits to be added, unless it is the first start of all.
              command: [tini, --, bash, -c, 'exec ftq node start --config /etc/ftqueue/cluster.yaml --id "$NODE" "${FIRST_START:---join}"']
              env:
                - name: NODE
                  valueFrom: {fieldRef: {fieldPath: "metadata.labels['node']"}}
                - name: FIRST_START
                  valueFrom: {configMapKeyRef: {name: ftqueue-first-start, key: option, optional: true}}
                # Half of the memory below is heap. A pod has a new address after each start, and Java would keep the old one for 30 s.
                - name: FTQ_NODE_OPTS
                  value: -XX:MaxRAMPercentage=50 -Dsun.net.inetaddr.ttl=5
                # What 'kubectl exec ftqueue-n1-0 -- ftq …' talks to, and as whom.
                - name: FTQ_CONNECT
                  value: ftqueue-n1-0.ftqueue:7201,ftqueue-n2-0.ftqueue:7201,ftqueue-n3-0.ftqueue:7201
                - name: FTQ_CERTIFICATE
                  value: /etc/ftqueue/certs
              ports:
                - {name: raft, containerPort: 7101}
                - {name: binary, containerPort: 7201}
                - {name: http, containerPort: 7301}
                - {name: grpc, containerPort: 7401}
                - {name: sqs, containerPort: 7601}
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
                - {name: certificate, mountPath: /etc/ftqueue/certs}
          volumes:
            - {name: cluster, configMap: {name: ftqueue}}
            - {name: certificate, secret: {secretName: ftqueue-n1, defaultMode: 0440}}
      volumeClaimTemplates: &claims
        - metadata:
            name: data
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 10Gi}

  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: ftqueue-n2
      labels: {app: ftqueue}
    spec:
      serviceName: ftqueue
      replicas: 1
      updateStrategy: {type: OnDelete}
      selector:
        matchLabels: {app: ftqueue, node: n2}
      template:
        metadata:
          labels: {app: ftqueue, node: n2}
        spec:
          affinity: *apart
          topologySpreadConstraints: *spread
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext: *user
          terminationGracePeriodSeconds: 60
          containers: *containers
          volumes:
            - {name: cluster, configMap: {name: ftqueue}}
            - {name: certificate, secret: {secretName: ftqueue-n2, defaultMode: 0440}}
      volumeClaimTemplates: *claims

  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: ftqueue-n3
      labels: {app: ftqueue}
    spec:
      serviceName: ftqueue
      replicas: 1
      updateStrategy: {type: OnDelete}
      selector:
        matchLabels: {app: ftqueue, node: n3}
      template:
        metadata:
          labels: {app: ftqueue, node: n3}
        spec:
          affinity: *apart
          topologySpreadConstraints: *spread
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext: *user
          terminationGracePeriodSeconds: 60
          containers: *containers
          volumes:
            - {name: cluster, configMap: {name: ftqueue}}
            - {name: certificate, secret: {secretName: ftqueue-n3, defaultMode: 0440}}
      volumeClaimTemplates: *claims
