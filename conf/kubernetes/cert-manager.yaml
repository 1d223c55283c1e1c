# The secrets of ftqueue.yaml, made and renewed by cert-manager. Name your issuer in issuerRef. It must write ca.crt, and must issue
# certificates with these subjects to nobody else: O is the cluster's name, and CN the node's id.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ftqueue-n1
spec:
  secretName: ftqueue-n1
  issuerRef: {kind: Issuer, name: ftqueue}
  commonName: n1
  subject: {organizations: [demo], organizationalUnits: [nodes]}
  dnsNames: [ftqueue-n1-0.ftqueue, ftqueue-client]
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
  dnsNames: [ftqueue-n2-0.ftqueue, ftqueue-client]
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
  dnsNames: [ftqueue-n3-0.ftqueue, ftqueue-client]
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
