# The secrets of ftqueue.yaml and backup.yaml, made and renewed by cert-manager. Replace "default" in dnsNames with your namespace.
# Name your issuer in issuerRef, or create issuer.yaml. It must write ca.crt, and must issue certificates with these subjects to
# nobody else: O is the cluster's name, and CN the node's id or the client's name. A certificate with the CN admin is the cluster's
# first admin, whatever its other names are.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ftqueue-n1
spec:
  secretName: ftqueue-n1
  issuerRef: {kind: Issuer, name: ftqueue}
  commonName: n1
  subject: {organizations: [demo], organizationalUnits: [nodes]}
  dnsNames:
    - ftqueue-n1-0.ftqueue
    - ftqueue-n1-0.ftqueue.default
    - ftqueue-n1-0.ftqueue.default.svc
    - ftqueue-n1-0.ftqueue.default.svc.cluster.local
    - ftqueue-client
    - ftqueue-client.default
    - ftqueue-client.default.svc
    - ftqueue-client.default.svc.cluster.local
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ftqueue-n2
spec:
  secretName: ftqueue-n2
  issuerRef: {kind: Issuer, name: ftqueue}
  commonName: n2
  subject: {organizations: [demo], organizationalUnits: [nodes]}
  dnsNames:
    - ftqueue-n2-0.ftqueue
    - ftqueue-n2-0.ftqueue.default
    - ftqueue-n2-0.ftqueue.default.svc
    - ftqueue-n2-0.ftqueue.default.svc.cluster.local
    - ftqueue-client
    - ftqueue-client.default
    - ftqueue-client.default.svc
    - ftqueue-client.default.svc.cluster.local
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ftqueue-n3
spec:
  secretName: ftqueue-n3
  issuerRef: {kind: Issuer, name: ftqueue}
  commonName: n3
  subject: {organizations: [demo], organizationalUnits: [nodes]}
  dnsNames:
    - ftqueue-n3-0.ftqueue
    - ftqueue-n3-0.ftqueue.default
    - ftqueue-n3-0.ftqueue.default.svc
    - ftqueue-n3-0.ftqueue.default.svc.cluster.local
    - ftqueue-client
    - ftqueue-client.default
    - ftqueue-client.default.svc
    - ftqueue-client.default.svc.cluster.local
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
---
# A client, which has no right until you grant one to its commonName. Copy it for each application that needs a certificate.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ftqueue-backup
spec:
  secretName: ftqueue-backup
  issuerRef: {kind: Issuer, name: ftqueue}
  commonName: backup
  subject: {organizations: [demo], organizationalUnits: [clients]}
  usages: [digital signature, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
