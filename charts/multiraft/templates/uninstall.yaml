{{- /* Whoever makes the operator's roles by hand has no rights for this Job either, and goes without it. */}}
{{- if and .Values.rbac.create .Values.serviceAccount.create }}
{{- $name := printf "%s-uninstall" (include "multiraft.fullname" .) }}
{{- $watched := include "multiraft.watched" . }}
{{- $everywhere := eq $watched "" }}
{{- $hook := dict "helm.sh/hook" "pre-delete" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed" }}
# Before an uninstall: refuses while RaftGroups need the operator (see its class Uninstall).
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
  annotations:
    {{- /* A Job that has refused stays for an hour: Helm before 3.18 does not print its log. */}}
    {{- toYaml (merge (dict "helm.sh/hook-weight" "0" "helm.sh/hook-output-log-policy" "hook-succeeded,hook-failed" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded") $hook) | nindent 4 }}
spec:
  ttlSecondsAfterFinished: 3600
  backoffLimit: 0
  activeDeadlineSeconds: 240
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ include "multiraft.name" . | quote }}
        app.kubernetes.io/instance: {{ .Release.Name | quote }}
        app.kubernetes.io/component: uninstall
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $name }}
      {{- include "multiraft.pod" . | nindent 6 }}
      containers:
        - name: uninstall
          image: {{ include "multiraft.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy | default "IfNotPresent" }}
          command:
            - multiraft-uninstall
            - --namespace={{ .Release.Namespace }}
            - --deployment={{ include "multiraft.fullname" . }}
            - --watch-namespace={{ $watched }}
          env:
            # For the way back from a refused uninstall.
            - name: MULTIRAFT_HELM_ROLLBACK
              value: helm rollback {{ .Release.Name }} {{ .Release.Revision }} --namespace {{ .Release.Namespace }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            {{- include "multiraft.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
  annotations:
    {{- toYaml $hook | nindent 4 }}
---
# The RaftGroups, to take the operator's finalizer away.
{{- range $namespace := splitList "," $watched }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $everywhere | ternary "ClusterRole" "Role" }}
metadata:
  name: {{ $name }}-groups
  {{- if $namespace }}
  namespace: {{ $namespace | quote }}
  {{- end }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
  annotations:
    {{- toYaml $hook | nindent 4 }}
rules:
  - apiGroups: [multiraft.io]
    resources: [raftgroups]
    verbs: [get, list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $everywhere | ternary "ClusterRoleBinding" "RoleBinding" }}
metadata:
  name: {{ $name }}-groups
  {{- if $namespace }}
  namespace: {{ $namespace | quote }}
  {{- end }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
  annotations:
    {{- toYaml $hook | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $everywhere | ternary "ClusterRole" "Role" }}
  name: {{ $name }}-groups
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ $.Release.Namespace | quote }}
---
{{- end }}
# The operator, to end it first.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
  annotations:
    {{- toYaml $hook | nindent 4 }}
rules:
  - apiGroups: [apps]
    resources: [deployments, deployments/scale]
    resourceNames: [{{ include "multiraft.fullname" . | quote }}]
    verbs: [get, update, patch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
  annotations:
    {{- toYaml $hook | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ .Release.Namespace | quote }}
{{- end }}
