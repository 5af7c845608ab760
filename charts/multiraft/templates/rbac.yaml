{{- if .Values.rbac.create }}
{{- $watched := include "multiraft.watched" . }}
{{- $everywhere := eq $watched "" }}
{{- /* One round without a namespace where it looks after all. */}}
{{- range $namespace := splitList "," $watched }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $everywhere | ternary "ClusterRole" "Role" }}
metadata:
  name: {{ include "multiraft.fullname" $ | quote }}
  {{- if $namespace }}
  namespace: {{ $namespace | quote }}
  {{- end }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
rules:
  {{- include "multiraft.rules" $ | nindent 2 }}
  {{- if or (not $.Values.rbac.secretNamespaces) (has $namespace $.Values.rbac.secretNamespaces) }}
  {{- include "multiraft.secretRules" $ | nindent 2 }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $everywhere | ternary "ClusterRoleBinding" "RoleBinding" }}
metadata:
  name: {{ include "multiraft.fullname" $ | quote }}
  {{- if $namespace }}
  namespace: {{ $namespace | quote }}
  {{- end }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $everywhere | ternary "ClusterRole" "Role" }}
  name: {{ include "multiraft.fullname" $ | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "multiraft.serviceAccountName" $ | quote }}
    namespace: {{ $.Release.Namespace | quote }}
---
{{- end }}
{{- if and $everywhere .Values.rbac.secretNamespaces }}
# Secrets of some namespaces only. Another one is added with a RoleBinding to this role.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "multiraft.fullname" . }}-secrets
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
rules:
  {{- include "multiraft.secretRules" . | nindent 2 }}
---
{{- range .Values.rbac.secretNamespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "multiraft.fullname" $ }}-secrets
  namespace: {{ . | quote }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "multiraft.fullname" $ }}-secrets
subjects:
  - kind: ServiceAccount
    name: {{ include "multiraft.serviceAccountName" $ | quote }}
    namespace: {{ $.Release.Namespace | quote }}
---
{{- end }}
{{- end }}
{{- if or $everywhere .Values.rbac.readNodes }}
# Whether a pod waits for something that is not there: a volume that no Kubernetes node can have, or a misspelt storage class.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "multiraft.fullname" . }}-volumes
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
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
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "multiraft.fullname" . }}-volumes
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "multiraft.fullname" . }}-volumes
subjects:
  - kind: ServiceAccount
    name: {{ include "multiraft.serviceAccountName" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
---
{{- end }}
{{- if .Values.rbac.readNodes }}
# Where pods are: the labels of the Kubernetes nodes that they run on.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "multiraft.fullname" . }}-nodes
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "multiraft.fullname" . }}-nodes
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "multiraft.fullname" . }}-nodes
subjects:
  - kind: ServiceAccount
    name: {{ include "multiraft.serviceAccountName" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
---
{{- end }}
# Leader election, in the operator's own namespace only.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "multiraft.fullname" . }}-leader-election
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "multiraft.fullname" . }}-leader-election
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "multiraft.fullname" . }}-leader-election
subjects:
  - kind: ServiceAccount
    name: {{ include "multiraft.serviceAccountName" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
{{- end }}
