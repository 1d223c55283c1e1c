# Pods that run the jobs of the queue 'pages' through a route of your application; see docs/clients/http.md. Needs Kubernetes 1.29.
# Keep them apart from the pods that serve users: a worker that cannot start makes its pod unready.
#
#   kubectl create secret generic shop-route --from-literal=secret="$(openssl rand -hex 32)"
#   kubectl create secret generic shop-worker --from-file=worker.pem    # a client certificate with the name worker
#   kubectl exec ftqueue-n1-0 -- ftq access grant worker take pages    # and 'push' on each queue that the route's answers push to
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-jobs
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop-jobs}
  template:
    metadata:
      labels: {app: shop-jobs}
    spec:
      # Longer than --grace, which covers --timeout and the 30 seconds after it.
      terminationGracePeriodSeconds: 110
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        # With this restart policy, the application runs beside the worker, and gets SIGTERM only after the worker has exited.
        - name: application
          image: shop:1.0
          restartPolicy: Always
          env:
            - {name: FTQ_URL_SECRET, valueFrom: {secretKeyRef: {name: shop-route, key: secret}}}
      containers:
        - name: worker
          image: ftqueue:0.11.0
          # Keep --parallel below PHP-FPM's pm.max_children, or puma's threads.
          command: [tini, --, bash, -c, 'exec ftq work pages --url http://127.0.0.1:3000/jobs --parallel 4 --timeout 1m --grace 95s']
          env:
            - {name: FTQ_CONNECT, value: 'ftqueue-client:7201'}
            - {name: FTQ_CERTIFICATE, value: /etc/ftqueue/certs/worker.pem}
            - {name: FTQ_URL_SECRET, valueFrom: {secretKeyRef: {name: shop-route, key: secret}}}
          resources:
            requests: {cpu: 100m, memory: 200Mi}
            limits: {memory: 512Mi}
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: certificate, mountPath: /etc/ftqueue/certs}
      volumes:
        - {name: certificate, secret: {secretName: shop-worker, defaultMode: 0440}}
