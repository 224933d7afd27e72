# A Kubernetes API server in a cluster, which keeps its objects in the store of store.yaml. All gateways
# of a store have the same keys: gateway-certificates.yaml makes these Secrets where cert-manager is
# installed.
#   leme-gateway-tls               certificate of the server; ca.crt also signs those of users
#   leme-gateway-service-accounts  tls.key signs the tokens of service accounts
#   leme-store-client              certificate that the gateways show the store
apiVersion: v1
kind: Service
metadata:
  name: leme-gateway
  labels:
    app.kubernetes.io/name: leme-gateway
spec:
  selector:
    app.kubernetes.io/name: leme-gateway
  ports:
    - name: https
      port: 6443
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: leme-gateway
  labels:
    app.kubernetes.io/name: leme-gateway
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: leme-gateway
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: leme-gateway
  labels:
    app.kubernetes.io/name: leme-gateway
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: leme-gateway
  template:
    metadata:
      labels:
        app.kubernetes.io/name: leme-gateway
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # Requests in progress get up to --request-timeout, and the rest of a stop 25 seconds.
      terminationGracePeriodSeconds: 90
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: leme-gateway
      containers:
        - name: gateway
          image: leme:0.5.0-SNAPSHOT
          args:
            - gateway
            # Add --allow-privileged if nodes join, because kube-proxy and network plugins need it.
            - --bind-address=0.0.0.0
            - --advertise-address=$(POD_IP)
            - --etcd-servers=https://leme-store-0.leme-store-members:2379,https://leme-store-1.leme-store-members:2379,https://leme-store-2.leme-store-members:2379
            - --etcd-cafile=/etc/leme/store/ca.crt
            - --etcd-certfile=/etc/leme/store/tls.crt
            - --etcd-keyfile=/etc/leme/store/tls.key
            - --tls-cert-file=/etc/leme/tls/tls.crt
            - --tls-private-key-file=/etc/leme/tls/tls.key
            - --client-ca-file=/etc/leme/tls/ca.crt
            - --service-account-signing-key-file=/etc/leme/service-accounts/tls.key
            - --service-account-key-file=/etc/leme/service-accounts/tls.key
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          ports:
            - name: https
              containerPort: 6443
          livenessProbe:
            httpGet:
              path: /livez
              port: https
              scheme: HTTPS
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: https
              scheme: HTTPS
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tls
              mountPath: /etc/leme/tls
              readOnly: true
            - name: service-accounts
              mountPath: /etc/leme/service-accounts
              readOnly: true
            - name: store
              mountPath: /etc/leme/store
              readOnly: true
      volumes:
        - name: tls
          secret:
            secretName: leme-gateway-tls
            defaultMode: 0440
        - name: service-accounts
          secret:
            secretName: leme-gateway-service-accounts
            defaultMode: 0440
        - name: store
          secret:
            secretName: leme-store-client
            defaultMode: 0440
