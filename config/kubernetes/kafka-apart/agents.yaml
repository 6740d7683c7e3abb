# Agents for a Kafka that allows no sidecar: see config/manual/kubernetes.md. The agent muster-N speaks for the broker with the
# id N. Change the lines that are marked. For ids after a gap, run agents-for.
apiVersion: v1
kind: ConfigMap
metadata:
  name: muster
data:
  # Every setting is in config/muster.example.yaml.
  muster.yaml: |
    cluster:
      name: kafka
      voters: [muster-0, muster-1, muster-2]    # CHANGE: three of the agents
      expected_members: 3
    node:
      bind: 0.0.0.0:7946
      seeds: ["muster:7946"]
      state_directory: /var/lib/muster/state
    placement:
      act: on-events
      balance: load
    security:
      keyring: keyring.json
    api:
      listen: 0.0.0.0:7947
    driver:
      kind: kafka
      kafka:
        bootstrap: [kafka:9092]                 # CHANGE
        # command_config: /etc/muster/client.properties     # from the Secret muster-kafka-client
---
apiVersion: v1
kind: Service
metadata:
  name: muster
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: muster}
  ports:
    - {name: gossip, port: 7946, protocol: UDP}
    - {name: agent, port: 7947}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: muster
spec:
  ordinals: {start: 0}                          # CHANGE: the lowest id of a broker
  replicas: 3                                   # CHANGE: the number of brokers up to the first gap
  serviceName: muster
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: muster}
  template:
    metadata:
      labels: {app.kubernetes.io/name: muster}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 7946
        fsGroup: 7946
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: muster-copy
          image: muster:0.9.0
          args: [sidecar, copy, /opt/muster]
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: program, mountPath: /opt/muster}
      containers:
        - name: muster
          # Only its Java and its client library are used.
          image: apache/kafka:4.3.1
          command: [/opt/muster/bin/muster, agent, --config, /etc/muster/muster.yaml]
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: MUSTER_NODE_ADVERTISE, value: "$(POD_IP):7946"}
            - {name: MUSTER_NODE_BROKER, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            - {name: MUSTER_NODE_NAME, value: "muster-$(MUSTER_NODE_BROKER)"}
          ports:
            - {name: gossip, containerPort: 7946, protocol: UDP}
            - {name: agent, containerPort: 7947}
          livenessProbe:
            httpGet: {path: /livez, port: agent}
            failureThreshold: 6
          # A rolling update with a wrong key or configuration stops at its first Pod.
          readinessProbe:
            httpGet: {path: /readyz, port: agent}
          resources:
            requests: {cpu: 50m, memory: 320Mi}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: configuration, mountPath: /etc/muster}
            - {name: program, mountPath: /opt/muster, readOnly: true}
            - {name: socket, mountPath: /run/muster}
            - {name: state, mountPath: /var/lib/muster}
      volumes:
        - {name: program, emptyDir: {}}
        - {name: socket, emptyDir: {medium: Memory}}
        - name: configuration
          projected:
            defaultMode: 0440
            sources:
              - configMap: {name: muster}
              - secret: {name: muster-keyring}
              - secret: {name: muster-kafka-client, optional: true}
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 64Mi}
