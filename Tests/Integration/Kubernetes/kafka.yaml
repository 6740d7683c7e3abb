# A Kafka as it may already run. The first three brokers are its controllers, too. The ids of the others begin after a gap.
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
      securityContext: {runAsNonRoot: true, fsGroup: 1000}
      containers:
        - name: kafka
          image: apache/kafka:4.3.1
          securityContext: {runAsUser: 1000}
          command:
            - sh
            - -c
            - |
              id=$INDEX roles=broker listeners=PLAINTEXT://:9092
              [ $id -gt 2 ] || roles=$roles,controller listeners=$listeners,CONTROLLER://:9093
              [ $id -le 2 ] || id=$((id + 3))
              cat >$LOG_DIR/server.properties <<END
              process.roles=$roles
              node.id=$id
              controller.quorum.voters=0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093
              controller.listener.names=CONTROLLER
              listeners=$listeners
              advertised.listeners=PLAINTEXT://$POD_IP:9092
              listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
              log.dirs=/data
              log.cleaner.enable=false
              offsets.topic.num.partitions=1
              auto.create.topics.enable=false
              END
              [ -e /data/meta.properties ] || /opt/kafka/bin/kafka-storage.sh format -t MusterDemonstration0AA -c $LOG_DIR/server.properties
              exec /opt/kafka/bin/kafka-run-class.sh kafka.Kafka $LOG_DIR/server.properties
          env:
            - {name: INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: LOG_DIR, value: /dev/shm}
            - {name: KAFKA_HEAP_OPTS, value: -Xmx256m -Xms64m}
            - {name: KAFKA_JVM_PERFORMANCE_OPTS, value: "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"}
            - {name: KAFKA_JMX_OPTS, value: "-Djava.net.preferIPv4Stack=true -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1"}
          # Without a request it would get almost no processor time while agents start on its host.
          resources: {requests: {cpu: 250m}}
          readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 5}
          volumeMounts:
            - {name: data, mountPath: /data}
