apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {colour: red}
---
apiVersion: v1
kind: Secret
metadata: {name: of-client}
stringData: {word: rudder}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  # With the pause before a stop, this gives kube-proxy time to see each change.
  minReadySeconds: 2
  strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      # A simulated pod would never start.
      annotations: {simulation.leme.io/pulled: never}
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: {matchLabels: {app: web}}
          matchLabelKeys: [pod-template-hash]
      tolerations:
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 1}
      terminationGracePeriodSeconds: 120
      containers:
        - name: web
          image: rig.invalid/web:1
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, timeoutSeconds: 30}
          # Serves until no request has come for five seconds.
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - until [ "$seen" = "$(stat -c %x /tmp/index.html)" ]; do touch /tmp/index.html; seen=$(stat -c %x /tmp/index.html); sleep 5; done
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: NodePort
  clusterIP: 10.96.0.80
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080, nodePort: 30080}]
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  nodeName: worker-1
  containers:
    - name: client
      image: rig.invalid/web:1
      envFrom: [{secretRef: {name: of-client}}]
      volumeMounts: [{name: settings, mountPath: /settings}]
  volumes: [{name: settings, configMap: {name: settings}}]
