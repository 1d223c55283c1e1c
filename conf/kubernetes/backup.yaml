# An hourly backup of the cluster of ftqueue.yaml. docs/operating/containers.md says what to create before.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ftqueue-backups
spec:
  # Add the storageClassName of a shared file system that does not fail with the nodes' volumes. restore.yaml reads it in every zone.
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 50Gi}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: ftqueue-backup
spec:
  schedule: '17 * * * *'
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec:
      backoffLimit: 2
      # A run that hangs would hold back all later ones.
      activeDeadlineSeconds: 21600
      template:
        metadata:
          labels: {app: ftqueue-backup}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: backup
              image: ftqueue:0.11.0
              command: [tini, --, bash, -c, 'exec ftq backup create /backups --keep 24 --deadline 2m -o json']
              env:
                - {name: FTQ_CONNECT, value: 'ftqueue-client:7201'}
                - {name: FTQ_CERTIFICATE, value: /etc/ftqueue/certs}
              resources:
                requests: {cpu: 100m, memory: 512Mi}
                limits: {memory: 512Mi}
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: certificate, mountPath: /etc/ftqueue/certs}
          volumes:
            - {name: backups, persistentVolumeClaim: {claimName: ftqueue-backups}}
            - {name: certificate, secret: {secretName: ftqueue-backup, defaultMode: 0440}}
