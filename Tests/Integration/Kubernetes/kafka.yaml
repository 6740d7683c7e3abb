# A Kafka as it may already run. ../check-kubernetes applies the component to it.
apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: kafka}
  ports: [{name: kafka, port: 9092}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: kafka}}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  template:
    metadata: {labels: {app.kubernetes.io/name: kafka}}
    spec:
      enableServiceLinks: false
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      containers:
        - name: kafka
          image: apache/kafka:4.3.1
          readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 5}
          volumeMounts:
            - {name: data, mountPath: /data}
