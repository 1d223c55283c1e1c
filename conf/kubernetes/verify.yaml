# Lists the backups of backup.yaml, and reads one as a restore would: that of the ConfigMap ftqueue-restore, or else the last.
apiVersion: batch/v1
kind: Job
metadata:
  name: ftqueue-verify
  labels: {app: ftqueue-verify}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels: {app: ftqueue-verify}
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
        - name: verify
          image: ftqueue:0.11.0
          command:
            - tini
            - --
            - bash
            - -ec
            - |
              cd /backups
              ls -l
              files=(*Z.ftqb)
              echo "verifying ${FILE:=${files[-1]}}"
              exec ftq backup verify "$FILE" -o table
          env:
            - name: FILE
              valueFrom: {configMapKeyRef: {name: ftqueue-restore, key: file, optional: true}}
          # As much memory as a node has.
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: backups, mountPath: /backups, readOnly: true}
      volumes:
        - {name: backups, persistentVolumeClaim: {claimName: ftqueue-backups, readOnly: true}}
