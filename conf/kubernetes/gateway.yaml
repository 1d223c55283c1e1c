# Pods of a program that speaks SQS, each with a gateway as its sidecar; see docs/clients/sqs.md. Needs Kubernetes 1.29.
# The secret shop has the invitation shop.context; docs/operating/containers.md says how to make it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        # With this restart policy, the gateway runs beside the application, and gets SIGTERM only after the application has exited.
        - name: gateway
          image: ftqueue:0.11.0
          restartPolicy: Always
          # The gateway serves only its own user and the users that it is given. Give it the application's runAsUser.
          command: [tini, --, bash, -c, 'exec ftq sqs gateway --allow-user 1000']
          env:
            - {name: FTQ_CONTEXT, value: /etc/ftqueue/context/shop.context}
          startupProbe:
            exec: {command: [bash, -c, ': </dev/tcp/127.0.0.1/9324']}
            periodSeconds: 1
            failureThreshold: 120
          resources:
            requests: {cpu: 100m, memory: 200Mi}
            limits: {memory: 512Mi}
          securityContext:
            runAsUser: 10001
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: context, mountPath: /etc/ftqueue/context}
      containers:
        - name: application
          image: shop:1.0
          env:
            - {name: AWS_ENDPOINT_URL, value: 'http://127.0.0.1:9324'}
          securityContext:
            runAsUser: 1000
      volumes:
        - {name: context, secret: {secretName: shop, defaultMode: 0440}}
