{{- define "multiraft.name" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 50 | trimSuffix "-" -}}
{{- end -}}

{{/* The Deployment's name; the release's name alone when that already says multiraft. */}}
{{- define "multiraft.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 50 | trimSuffix "-" -}}
{{- else if contains (include "multiraft.name" .) .Release.Name -}}
{{- .Release.Name | trunc 50 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name (include "multiraft.name" .) | trunc 50 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "multiraft.serviceAccountName" -}}
{{- if .Values.serviceAccount.create -}}
{{- .Values.serviceAccount.name | default (include "multiraft.fullname" .) -}}
{{- else -}}
{{- required "serviceAccount.name must name an existing ServiceAccount when serviceAccount.create is false" .Values.serviceAccount.name -}}
{{- end -}}
{{- end -}}

{{- define "multiraft.image" -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" .Values.image.repository .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) -}}
{{- end -}}
{{- end -}}

{{/* The namespaces to look after, separated by commas; empty for all. */}}
{{- define "multiraft.watched" -}}
{{- if and .Values.watchNamespace .Values.watchNamespaces -}}
{{- fail "set watchNamespace or watchNamespaces, not both" -}}
{{- end -}}
{{- .Values.watchNamespaces | default (list .Values.watchNamespace) | join "," -}}
{{- end -}}

{{/* By default from where the operator's image is. */}}
{{- define "multiraft.nodeImage" -}}
{{- .Values.nodeImage | default (printf "%s:%s" (regexReplaceAll "[^/]+$" .Values.image.repository "multiraft-node") .Chart.AppVersion) -}}
{{- end -}}

{{/* Part of an immutable field: these never change. */}}
{{- define "multiraft.selectorLabels" -}}
app.kubernetes.io/name: {{ include "multiraft.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/component: operator
{{- end -}}

{{- define "multiraft.labels" -}}
{{ include "multiraft.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{/* What all pods of this chart have: who they run as, where, and how their image is pulled. */}}
{{- define "multiraft.pod" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.affinity }}
affinity:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "multiraft.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end -}}

{{/* What the operator may do in the namespaces that it looks after. */}}
{{- define "multiraft.rules" -}}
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
{{- end -}}

{{/* What it may do with Secrets, there or in rbac.secretNamespaces. */}}
{{- define "multiraft.secretRules" -}}
# Tokens and certificates of clusters and groups: read by name, never listed; patched to renew certificates, deleted with a client of
# a group. Keys of S3-compatible storage: read by name.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, patch, delete]
{{- end -}}
