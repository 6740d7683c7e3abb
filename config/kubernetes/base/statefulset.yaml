apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: muster
spec:
  serviceName: muster
  replicas: 3
  # After an outage, each Pod needs others to become ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: muster
  template:
    metadata:
      labels:
        app.kubernetes.io/name: muster
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # A Pod may wait for up to an hour until the others are in sync. Until then its broker serves clients.
      terminationGracePeriodSeconds: 3600
      securityContext:
        runAsNonRoot: true
        # The group of both containers. The broker needs it for the agent's socket, and the agent for its keys.
        fsGroup: 7946
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          # While a host is drained, its Pod may run on a host that has one already.
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: muster
      initContainers:
        # A sidecar container: it starts before the broker and stops after it. It keeps running even if its agent cannot.
        - name: muster
          image: muster
          restartPolicy: Always
          args: [agent, --config, /etc/muster/muster.yaml]
          env:
            # The same as `muster sidecar run --copy-to`.
            - name: MUSTER_SIDECAR
              value: /opt/muster
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: MUSTER_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MUSTER_NODE_ADVERTISE
              value: $(POD_IP):7946
            # The failure domain is the host: a partition's replicas go to different hosts.
            - name: MUSTER_NODE_DOMAIN
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: MUSTER_API_LISTEN
              value: 0.0.0.0:7947
          ports:
            - name: gossip
              containerPort: 7946
              protocol: UDP
            - name: agent
              containerPort: 7947
          startupProbe:
            httpGet:
              path: /livez
              port: agent
            periodSeconds: 1
            failureThreshold: 60
            # A sidecar that hangs is restarted after 30 s, even if its preStop hook still runs.
            terminationGracePeriodSeconds: 30
          livenessProbe:
            httpGet:
              path: /livez
              port: agent
            failureThreshold: 6
            terminationGracePeriodSeconds: 30
          # Stops a rolling update with a wrong key or configuration. The broker stays in the service, which publishes all addresses.
          readinessProbe:
            httpGet:
              path: /readyz
              port: agent
          lifecycle:
            postStart:
              exec:
                command: [rm, -f, /run/muster/broker-may-stop]
            # For overlays in which the broker's hook waits for this file.
            preStop:
              exec:
                command: [sh, -c, "muster sidecar stop; touch /run/muster/broker-may-stop"]
          resources:
            # No processor limit: other members would take a throttled agent for dead.
            requests:
              cpu: 50m
              memory: 64Mi
            limits:
              memory: 256Mi
          securityContext:
            runAsUser: 7946
            runAsGroup: 7946
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: configuration
              mountPath: /etc/muster
            - name: state
              mountPath: /var/lib/muster
            - name: socket
              mountPath: /run/muster
            - name: muster-program
              mountPath: /opt/muster
      containers:
        # Your broker. Change its image, ports and data.
        - name: broker
          image: broker
          ports:
            - name: broker
              containerPort: 9092
          lifecycle:
            # Moves the leaders off, and keeps the broker running while the agent knows that stopping would hurt.
            preStop:
              exec:
                command: [/opt/muster/bin/muster, sidecar, stop]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: socket
              mountPath: /run/muster
            - name: muster-program
              mountPath: /opt/muster
              readOnly: true
      volumes:
        - name: configuration
          projected:
            defaultMode: 0440
            sources:
              - configMap:
                  name: muster
              - secret:
                  name: muster-keyring
                  # The broker starts without it.
                  optional: true
                  items:
                    - key: keyring.json
                      path: keys/keyring.json
        - name: socket
          emptyDir:
            medium: Memory
        - name: muster-program
          emptyDir: {}
  volumeClaimTemplates:
    # The agent's identity and its votes.
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 64Mi
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
