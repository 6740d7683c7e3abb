# Adds Muster to a StatefulSet of the image apache/kafka: see config/manual/kubernetes.md.
#
#     components: [kafka]       # in your kustomization.yaml, which has one StatefulSet
#
# Kafka must be the first container, and its data must be on the first claim.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

patches:
  - target: {kind: StatefulSet}
    patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: any
      spec:
        template:
          metadata:
            annotations:
              # The agents' configuration. The variables below add the names. Every setting is in config/muster.example.yaml.
              muster.yaml: |
                cluster:
                  expected_members: 3
                node:
                  bind: 0.0.0.0:7946
                  state_directory: /var/lib/muster/state
                placement:
                  act: on-events
                  balance: load
                security:
                  keyring: keyring.json
                driver:
                  kind: kafka
                  kafka:
                    bootstrap: [localhost:9092]
                    # command_config: /etc/muster/client.properties     # from the Secret muster-kafka-client
          spec:
            # A broker may wait for up to an hour until the others are in sync.
            terminationGracePeriodSeconds: 3600
            # The group of the image's user. The agent needs a group for its keys and its state. If your Pods have an fsGroup, delete
            # the next line.
            securityContext: {fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch}
            initContainers:
              - name: muster-copy
                image: muster:0.9.0
                args: [sidecar, copy, /opt/muster]
                securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
                volumeMounts:
                  - {name: muster-program, mountPath: /opt/muster}
              # It has no probe and no memory limit, because either could take the broker out of its Service.
              - name: muster
                image: replaced-below
                restartPolicy: Always
                command: [/opt/muster/bin/muster, sidecar, run, --config, /etc/muster/muster.yaml, --guard-key]
                env:
                  - {name: SERVICE, value: replaced-below}
                  - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                  - {name: MUSTER_CLUSTER_NAME, value: replaced-below}
                  - {name: MUSTER_CLUSTER_VOTERS, value: "$(MUSTER_CLUSTER_NAME)-0,$(MUSTER_CLUSTER_NAME)-1,$(MUSTER_CLUSTER_NAME)-2"}
                  - {name: MUSTER_NODE_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                  - {name: MUSTER_NODE_ADVERTISE, value: "$(POD_IP):7946"}
                  - {name: MUSTER_NODE_SEEDS, value: "$(SERVICE):7946"}
                  - {name: MUSTER_API_LISTEN, value: "0.0.0.0:7947"}
                ports:
                  - {name: gossip, containerPort: 7946, protocol: UDP}
                  - {name: agent, containerPort: 7947}
                resources:
                  requests: {cpu: 50m, memory: 320Mi}
                securityContext:
                  # The image's user, as the number that runAsNonRoot needs. If your Pods have a runAsUser, delete the next line.
                  runAsUser: 1000
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities: {drop: [ALL]}
                volumeMounts:
                  # The state is on the broker's claim, because a StatefulSet that exists takes no further one. Do not rename the
                  # folder: Kafka refuses to start if its log directory has an unknown folder, but it skips those of this topic.
                  - {name: replaced-below, subPath: __cluster_metadata-7946, mountPath: /var/lib/muster}
                  - {name: muster-configuration, mountPath: /etc/muster}
                  - {name: muster-program, mountPath: /opt/muster, readOnly: true}
                  - {name: muster-socket, mountPath: /run/muster}
            volumes:
              - {name: muster-program, emptyDir: {}}
              - {name: muster-socket, emptyDir: {medium: Memory}}
              - name: muster-configuration
                projected:
                  defaultMode: 0440
                  sources:
                    - downwardAPI:
                        items: [{path: muster.yaml, fieldRef: {fieldPath: "metadata.annotations['muster.yaml']"}}]
                    # Optional, so that the broker starts without them.
                    - secret: {name: muster-keyring, optional: true}
                    - secret: {name: muster-kafka-client, optional: true}
  # This replaces the container's hooks. If it has a preStop hook, append "--" and that command.
  - target: {kind: StatefulSet}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/lifecycle
        value: {preStop: {exec: {command: [/opt/muster/bin/muster, sidecar, stop]}}}
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: muster-program, mountPath: /opt/muster, readOnly: true}}
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: muster-socket, mountPath: /run/muster}}

# The names in these paths are regular expressions.
replacements:
  - source: {kind: StatefulSet, fieldPath: spec.template.spec.containers.0.image}
    targets:
      - select: {kind: StatefulSet}
        fieldPaths: ["spec.template.spec.initContainers.[name=^muster$].image"]
  - source: {kind: StatefulSet, fieldPath: spec.serviceName}
    targets:
      - select: {kind: StatefulSet}
        fieldPaths: ["spec.template.spec.initContainers.[name=^muster$].env.[name=SERVICE].value"]
  - source: {kind: StatefulSet, fieldPath: metadata.name}
    targets:
      - select: {kind: StatefulSet}
        fieldPaths: ["spec.template.spec.initContainers.[name=^muster$].env.[name=MUSTER_CLUSTER_NAME].value"]
  - source: {kind: StatefulSet, fieldPath: spec.volumeClaimTemplates.0.metadata.name}
    targets:
      - select: {kind: StatefulSet}
        fieldPaths: ["spec.template.spec.initContainers.[name=^muster$].volumeMounts.0.name"]
