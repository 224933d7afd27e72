# The keys and certificates of a store, by cert-manager. It renews them, and the store reads them again.
# Clients in other namespaces need further names of the Service, such as leme-store.NAMESPACE.svc.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: leme-store-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: leme-store-ca
spec:
  isCA: true
  commonName: leme-store-ca
  secretName: leme-store-ca
  duration: 87600h
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Never
  issuerRef:
    name: leme-store-self-signed
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: leme-store
spec:
  ca:
    secretName: leme-store-ca
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: leme-store-tls
spec:
  secretName: leme-store-tls
  commonName: leme-store-member
  dnsNames:
    - localhost
    - leme-store
    - leme-store-0.leme-store-members
    - leme-store-1.leme-store-members
    - leme-store-2.leme-store-members
  usages:
    - server auth
    - client auth
    - digital signature
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef:
    name: leme-store
---
# The only client that may write: the gateways of gateway.yaml.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: leme-store-client
spec:
  secretName: leme-store-client
  commonName: leme-store-client
  usages:
    - client auth
    - digital signature
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef:
    name: leme-store
---
# For snapshots, defragmentation and changes of members.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: leme-store-operator
spec:
  secretName: leme-store-operator
  commonName: leme-store-operator
  usages:
    - client auth
    - digital signature
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef:
    name: leme-store
