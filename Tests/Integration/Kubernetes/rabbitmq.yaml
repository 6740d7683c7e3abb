# Stands in for what RabbitMQ's Cluster Operator makes of a RabbitmqCluster called mq: the same names, users, volumes, probe and stop hook.
apiVersion: v1
kind: Service
metadata: {name: mq-nodes}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: mq}
  ports: [{name: epmd, port: 4369}, {name: cluster-rpc, port: 25672}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq-server}
spec:
  serviceName: mq-nodes
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: mq}}
  volumeClaimTemplates:
    - {metadata: {name: persistence}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  template:
    metadata: {labels: {app.kubernetes.io/name: mq}}
    spec:
      terminationGracePeriodSeconds: 604800
      securityContext: {runAsUser: 999, fsGroup: 0, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      volumes:
        - {name: rabbitmq-erlang-cookie, emptyDir: {}}
        - {name: settings, secret: {secretName: mq}}
        - {name: log, emptyDir: {}}
      initContainers:
        - name: setup-container
          image: rabbitmq:4.3-management
          command: [sh, -c, "cd /var/lib/rabbitmq && cp /etc/rabbitmq/.erlang.cookie . && chmod 600 .erlang.cookie && sleep 5"]
          volumeMounts:
            - {name: rabbitmq-erlang-cookie, mountPath: /var/lib/rabbitmq}
            - {name: settings, mountPath: /etc/rabbitmq}
      containers:
        - name: rabbitmq
          image: rabbitmq:4.3-management
          env:
            - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: MY_POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: RABBITMQ_USE_LONGNAME, value: "true"}
            - {name: RABBITMQ_NODENAME, value: rabbit@$(MY_POD_NAME).mq-nodes.$(MY_POD_NAMESPACE)}
          readinessProbe: {tcpSocket: {port: 5672}, initialDelaySeconds: 10, timeoutSeconds: 5}
          lifecycle:
            preStop:
              exec:
                command: [bash, -c, "rabbitmq-upgrade await_online_quorum_plus_one -t 604800; rabbitmq-upgrade drain -t 604800"]
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: rabbitmq-erlang-cookie, mountPath: /var/lib/rabbitmq}
            - {name: persistence, mountPath: /var/lib/rabbitmq/mnesia}
            - {name: settings, mountPath: /etc/rabbitmq}
            - {name: log, mountPath: /var/log/rabbitmq}
