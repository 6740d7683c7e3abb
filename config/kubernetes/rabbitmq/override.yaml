# Adds Muster to a RabbitmqCluster of RabbitMQ's Cluster Operator: see config/manual/kubernetes.md.
#
#     kubectl patch rabbitmqcluster NAME --type merge --patch-file override.yaml
#
# That replaces lists. If your override has `containers`, `initContainers` or `volumes`, join the two lists.
spec:
  override:
    statefulSet:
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
                  kind: rabbitmq
                  adapter:
                    environment: [PATH, ERL_EPMD_PORT, MUSTER_RABBITMQ_RACK]
          spec:
            containers: []
            initContainers:
              # The operator's own. It is named so that it stays first: it copies Erlang's cookie.
              - name: setup-container
              - name: muster-copy
                image: muster:0.9.0
                args: [sidecar, copy, /opt/muster]
                securityContext: &restricted
                  allowPrivilegeEscalation: false
                  readOnlyRootFilesystem: true
                  capabilities: {drop: [ALL]}
                volumeMounts:
                  - {name: muster-program, mountPath: /opt/muster}
              # It has no probe and no memory limit, because either could take the node out of its Service.
              - name: muster
                # Set this to the cluster's `spec.image`: the adapter needs the broker's Erlang.
                image: rabbitmq:4.3-management
                restartPolicy: Always
                command: [/opt/muster/bin/muster, sidecar, run, --config, /etc/muster/muster.yaml, --guard-key]
                env:
                  - {name: CLUSTER, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app.kubernetes.io/name']"}}}
                  - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
                  - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                  - {name: MUSTER_CLUSTER_NAME, value: $(CLUSTER)}
                  - {name: MUSTER_CLUSTER_VOTERS, value: "$(CLUSTER)-server-0,$(CLUSTER)-server-1,$(CLUSTER)-server-2"}
                  - {name: MUSTER_NODE_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                  - {name: MUSTER_NODE_ADVERTISE, value: "$(POD_IP):7946"}
                  - {name: MUSTER_NODE_SEEDS, value: "$(CLUSTER)-nodes:7946"}
                  # The rack is the host, unless RabbitMQ has zones.
                  - {name: MUSTER_RABBITMQ_RACK, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
                  - {name: MUSTER_DRIVER_RABBITMQ_NODE, value: "rabbit@$(MUSTER_NODE_NAME).$(CLUSTER)-nodes.$(NAMESPACE)"}
                  - {name: MUSTER_API_LISTEN, value: "0.0.0.0:7947"}
                ports:
                  - {name: gossip, containerPort: 7946, protocol: UDP}
                  - {name: agent, containerPort: 7947}
                resources:
                  requests: {cpu: 50m, memory: 192Mi}
                securityContext: *restricted
                volumeMounts:
                  - {name: muster-configuration, mountPath: /etc/muster}
                  - {name: muster-program, mountPath: /opt/muster, readOnly: true}
                  - {name: muster-socket, mountPath: /run/muster}
                  - {name: rabbitmq-erlang-cookie, mountPath: /var/lib/rabbitmq, readOnly: true}
                  # The state is on the node's claim, because a StatefulSet that exists takes no further one.
                  - {name: persistence, subPath: muster, mountPath: /var/lib/muster}
            volumes:
              - {name: muster-program, emptyDir: {}}
              - {name: muster-socket, emptyDir: {medium: Memory}}
              - name: muster-configuration
                projected:
                  defaultMode: 0440
                  sources:
                    - downwardAPI:
                        items: [{path: muster.yaml, fieldRef: {fieldPath: "metadata.annotations['muster.yaml']"}}]
                    # Optional, so that the node starts without it.
                    - secret: {name: muster-keyring, optional: true}
