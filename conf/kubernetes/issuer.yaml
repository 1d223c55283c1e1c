# A new CA for cert-manager.yaml, if you have no issuer. Use 'kubectl create -f', which replaces no existing one.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: ftqueue-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ftqueue-ca
spec:
  secretName: ftqueue-ca
  issuerRef: {kind: Issuer, name: ftqueue-self-signed}
  isCA: true
  commonName: FTQueue CA
  duration: 87600h
  # With a new key, renewed nodes would not trust the others.
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: ftqueue
spec:
  ca: {secretName: ftqueue-ca}
