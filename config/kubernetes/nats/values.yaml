# Adds Muster to a release of NATS's official chart: see config/manual/kubernetes.md.
#
#     helm upgrade nats nats/nats --version VERSION --values YOURS.yaml --values values.yaml
#
# Helm replaces lists. If your values have `server_tags`, `initContainers` or one of these `patch` lists, join the two lists.
config:
  merge:
    # A move names its target by this tag. Pods without Muster have the variable, too.
    server_tags: ["<< $SERVER_NAME >>"]

container:
  patch:
    # The chart's own hook comes after the two hyphens.
    - op: replace
      path: /lifecycle/preStop/exec/command
      value: [/opt/muster/bin/muster, sidecar, stop, --, nats-server, -sl=ldm=/var/run/nats/nats.pid]
    - {op: add, path: /volumeMounts/-, value: {name: muster-program, mountPath: /opt/muster, readOnly: true}}
    - {op: add, path: /volumeMounts/-, value: {name: muster-socket, mountPath: /run/muster}}

podTemplate:
  merge:
    spec:
      # A server may wait for up to an hour until the others are in sync.
      terminationGracePeriodSeconds: 3600
      # Any group will do. The agent needs one for its keys and its state. If your Pods have an fsGroup, delete the next line.
      securityContext: {fsGroup: 7946, fsGroupChangePolicy: OnRootMismatch}
      initContainers:
        # It has no probe and no memory limit, because either could take the server out of its Service.
        - name: muster
          image: muster:0.9.0
          restartPolicy: Always
          args: [sidecar, run, --config, /etc/muster/muster.yaml, --guard-key, --copy-to, /opt/muster]
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: MUSTER_NODE_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: MUSTER_NODE_ADVERTISE, value: "$(POD_IP):7946"}
            - {name: MUSTER_API_LISTEN, value: "0.0.0.0:7947"}
            # The rack is the host, unless NATS has racks of its own.
            - $tplYamlSpread: |
                {{ if dig "unique_tag" "" .Values.config.jetstream.merge }}[]{{ else }}
                - {name: MUSTER_NODE_DOMAIN, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
                {{ end }}
          ports:
            - {name: gossip, containerPort: 7946, protocol: UDP}
            - {name: agent, containerPort: 7947}
          resources:
            requests: {cpu: 50m, memory: 96Mi}
          securityContext:
            runAsUser: 7946
            runAsGroup: 7946
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: muster-configuration, mountPath: /etc/muster}
            - {name: muster-program, mountPath: /opt/muster}
            - {name: muster-socket, mountPath: /run/muster}
            # The state is on the server's claim, because a StatefulSet that exists takes no further one.
            - name: {$tplYaml: "{{ .Values.config.jetstream.fileStore.pvc.name }}"}
              subPath: muster
              mountPath: /var/lib/muster
  patch:
    - {op: add, path: /spec/volumes/-, value: {name: muster-program, emptyDir: {}}}
    - {op: add, path: /spec/volumes/-, value: {name: muster-socket, emptyDir: {medium: Memory}}}
    - op: add
      path: /spec/volumes/-
      value:
        name: muster-configuration
        projected:
          defaultMode: 0440
          # Optional, so that the server starts without them.
          sources:
            - configMap: {name: {$tplYaml: "{{ .Values.statefulSet.name }}-muster"}, optional: true}
            - secret: {name: muster-keyring, optional: true}
            - secret: {name: muster-nats-users, optional: true}

extraResources:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: {$tplYaml: "{{ .Values.statefulSet.name }}-muster"}
      namespace: {$tplYaml: '{{ include "nats.namespace" $ }}'}
    data:
      $tplYaml: |
        {{- $name := .Values.statefulSet.name }}
        # Every setting is in config/muster.example.yaml.
        muster.yaml: |
          cluster:
            name: {{ $name }}
            voters: [{{ $name }}-0, {{ $name }}-1, {{ $name }}-2]
            expected_members: 3
          node:
            bind: 0.0.0.0:7946
            seeds: ["{{ .Values.headlessService.name }}:7946"]
            state_directory: /var/lib/muster/state
          placement:
            act: on-events
            balance: load
          security:
            keyring: keyring.json
          driver:
            kind: nats
            nats: {users: /etc/muster/nats-users}
