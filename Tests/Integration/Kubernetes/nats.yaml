# A NATS with the names, the hook and the volumes that config/kubernetes/nats/values.yaml expects of the official chart.
apiVersion: v1
kind: Service
metadata: {name: nats-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: nats}
  ports: [{name: cluster, port: 6222}]
---
apiVersion: v1
kind: Service
metadata: {name: nats}
spec:
  selector: {app.kubernetes.io/name: nats}
  ports: [{name: nats, port: 4222}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: nats}
spec:
  serviceName: nats-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: nats}}
  volumeClaimTemplates:
    - {metadata: {name: nats-js}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  template:
    metadata: {labels: {app.kubernetes.io/name: nats}}
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      containers:
        - name: nats
          image: localhost/nats:1
          args: [--config, /settings/nats.conf]
          env:
            - {name: SERVER_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          lifecycle: {preStop: {exec: {command: [nats-server, -sl=ldm=/var/run/nats/nats.pid]}}}
          startupProbe: {httpGet: {path: /healthz, port: 8222}, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 60}
          readinessProbe: {httpGet: {path: "/healthz?js-server-only=true", port: 8222}, timeoutSeconds: 5}
          volumeMounts:
            - {name: settings, mountPath: /settings}
            - {name: pid, mountPath: /var/run/nats}
            - {name: nats-js, mountPath: /data}
      volumes:
        - {name: settings, configMap: {name: nats-settings}}
        - {name: pid, emptyDir: {}}
