---
# Source: multiraft/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "multiraft"
  namespace: "multiraft-system"
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
automountServiceAccountToken: false

---
# Source: multiraft/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: "multiraft"
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
rules:
  - apiGroups: [multiraft.io]
    resources: [raftclusters]
    verbs: [get, list, watch]
  # Patched for its finalizer only.
  - apiGroups: [multiraft.io]
    resources: [raftgroups]
    verbs: [get, list, watch, patch]
  - apiGroups: [multiraft.io]
    resources: [raftbackups]
    verbs: [get, list, watch]
  - apiGroups: [multiraft.io]
    resources: [raftclusters/status, raftgroups/status, raftbackups/status]
    verbs: [patch]
  # Needed to own objects where OwnerReferencesPermissionEnforcement is on.
  - apiGroups: [multiraft.io]
    resources: [raftclusters/finalizers, raftgroups/finalizers]
    verbs: [update]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get, list, watch, create, patch]
  # A group's Service is deleted when it is no longer wanted.
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  # The operator says which nodes are behind it.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch, create, patch, delete]
  # Deleted when a cluster asks for none any more.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch]
  # Pods of an older template are deleted, one at a time, to be made anew.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete]
  # Volumes belong to their RaftCluster where spec.storage.retention says so, are enlarged when spec.storage.size grows, and given up where
  # spec.storage.replaceLostVolumes allows it.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
  # Tokens and certificates of clusters and groups: read by name, never listed; patched to renew certificates, deleted with a client of
  # a group. Keys of S3-compatible storage: read by name.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch, delete]

---
# Source: multiraft/templates/rbac.yaml
# Whether a pod waits for something that is not there: a volume that no Kubernetes node can have, or a misspelt storage class.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: multiraft-volumes
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]

---
# Source: multiraft/templates/user-roles.yaml
# Whoever may view, edit or administrate a namespace by Kubernetes' own roles may do so with its RaftClusters, RaftGroups and RaftBackups.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: multiraft-view
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [multiraft.io]
    resources: [raftclusters, raftgroups, raftbackups]
    verbs: [get, list, watch]

---
# Source: multiraft/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: multiraft-edit
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  # The status is the operator's.
  - apiGroups: [multiraft.io]
    resources: [raftclusters, raftclusters/scale, raftgroups, raftbackups]
    verbs: [create, update, patch, delete, deletecollection]

---
# Source: multiraft/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: "multiraft"
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: "multiraft"
subjects:
  - kind: ServiceAccount
    name: "multiraft"
    namespace: "multiraft-system"

---
# Source: multiraft/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: multiraft-volumes
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: multiraft-volumes
subjects:
  - kind: ServiceAccount
    name: "multiraft"
    namespace: "multiraft-system"

---
# Source: multiraft/templates/rbac.yaml
# Leader election, in the operator's own namespace only.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: multiraft-leader-election
  namespace: "multiraft-system"
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch, update]

---
# Source: multiraft/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: multiraft-leader-election
  namespace: "multiraft-system"
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: multiraft-leader-election
subjects:
  - kind: ServiceAccount
    name: "multiraft"
    namespace: "multiraft-system"

---
# Source: multiraft/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "multiraft"
  namespace: "multiraft-system"
  labels:
    app.kubernetes.io/name: "multiraft"
    app.kubernetes.io/instance: "multiraft"
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: multiraft-0.2.0
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: "multiraft"
      app.kubernetes.io/instance: "multiraft"
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/instance: multiraft
        app.kubernetes.io/name: multiraft
      annotations:
        kubectl.kubernetes.io/default-container: operator
    spec:
      serviceAccountName: "multiraft"
      automountServiceAccountToken: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      containers:
        - name: operator
          image: multiraft-operator:0.2.0
          imagePullPolicy: IfNotPresent
          env:
            - name: MULTIRAFT_NODE_IMAGE
              value: "multiraft-node:0.2.0"
            - name: MULTIRAFT_WATCH_NAMESPACE
              value: ""
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: JAVA_TOOL_OPTIONS
              value: "-XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError"
          ports:
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
