# Restores a backup of backup.yaml into the empty volumes of the stopped nodes, with all queues paused. It overwrites no data.
# docs/operating/containers.md has the steps. Each node of cluster.yaml needs a Job.
apiVersion: v1
kind: List
items:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      name: ftqueue-restore-n1
      labels: {app: ftqueue-restore}
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels: {app: ftqueue-restore, node: n1}
        spec:
          restartPolicy: Never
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
            - name: restore
              image: ftqueue:0.11.0
              command: [tini, --, bash, -c, 'exec ftq backup restore "/backups/$FILE" --config /etc/ftqueue/cluster.yaml --id "$NODE" $OPTIONS']
              env:
                - name: FILE
                  valueFrom: {configMapKeyRef: {name: ftqueue-restore, key: file}}
                - name: OPTIONS
                  valueFrom: {configMapKeyRef: {name: ftqueue-restore, key: options, optional: true}}
                - name: NODE
                  valueFrom: {fieldRef: {fieldPath: "metadata.labels['node']"}}
              # As much memory as a node has.
              resources:
                requests: {cpu: 500m, memory: 2Gi}
                limits: {memory: 2Gi}
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: data, mountPath: /var/lib/ftqueue}
                - {name: backups, mountPath: /backups, readOnly: true}
                - {name: cluster, mountPath: /etc/ftqueue/cluster.yaml, subPath: cluster.yaml}
          volumes:
            - {name: data, persistentVolumeClaim: {claimName: data-ftqueue-n1-0}}
            - {name: backups, persistentVolumeClaim: {claimName: ftqueue-backups, readOnly: true}}
            - {name: cluster, configMap: {name: ftqueue}}

  - apiVersion: batch/v1
    kind: Job
    metadata:
      name: ftqueue-restore-n2
      labels: {app: ftqueue-restore}
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels: {app: ftqueue-restore, node: n2}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext: *user
          containers: *containers
          volumes:
            - {name: data, persistentVolumeClaim: {claimName: data-ftqueue-n2-0}}
            - {name: backups, persistentVolumeClaim: {claimName: ftqueue-backups, readOnly: true}}
            - {name: cluster, configMap: {name: ftqueue}}

  - apiVersion: batch/v1
    kind: Job
    metadata:
      name: ftqueue-restore-n3
      labels: {app: ftqueue-restore}
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels: {app: ftqueue-restore, node: n3}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext: *user
          containers: *containers
          volumes:
            - {name: data, persistentVolumeClaim: {claimName: data-ftqueue-n3-0}}
            - {name: backups, persistentVolumeClaim: {claimName: ftqueue-backups, readOnly: true}}
            - {name: cluster, configMap: {name: ftqueue}}
