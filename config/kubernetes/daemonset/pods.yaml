apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: muster
spec:
  template:
    spec:
      nodeSelector:
        broker: "yes"
      topologySpreadConstraints: null
      initContainers:
        # Kubernetes creates the directories on the host as root's, and does not apply fsGroup to them.
        - name: directories
          image: busybox:stable
          command:
            - sh
            - -ec
            - |
              mkdir -p -m 700 /var/lib/muster/state
              chown 7946:7946 /var/lib/muster/state
              chgrp 7946 /data
              chmod g+rwx /data
          securityContext:
            runAsNonRoot: false
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [CHOWN, FOWNER]
          volumeMounts:
            - name: state
              mountPath: /var/lib/muster
            - name: data
              mountPath: /data
        - name: muster
          env:
            - name: MUSTER_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
      volumes:
        - name: state
          hostPath:
            path: /var/lib/muster
            type: DirectoryOrCreate
        - name: data
          hostPath:
            path: /var/lib/broker
            type: DirectoryOrCreate
