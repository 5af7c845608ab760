{{- with .Values.monitoring }}
{{- if (.podMonitors).enabled }}
# The operator.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "multiraft.fullname" $ | quote }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
    {{- with .podMonitors.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "multiraft.selectorLabels" $ | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      interval: {{ .podMonitors.interval }}
---
# The nodes of all RaftClusters that it looks after.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "multiraft.fullname" $ }}-nodes
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
    {{- with .podMonitors.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  namespaceSelector:
    {{- with include "multiraft.watched" $ }}
    matchNames: {{ splitList "," . | toJson }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchExpressions:
      - {key: multiraft.io/cluster, operator: Exists}
  podMetricsEndpoints:
    - port: multiraft
      interval: {{ .podMonitors.interval }}
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_multiraft_io_cluster]
          targetLabel: raftcluster
---
{{- end }}
{{- if (.alerts).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "multiraft.fullname" $ | quote }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
    {{- with .alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    - name: multiraft
      rules:
        {{- $runbooks := .alerts.runbooks }}
        {{- $scraped := (.podMonitors).enabled }}
        {{- range $.Files.Get "files/alerts.yml" | fromYamlArray }}
        {{- if $runbooks }}
        {{- $_ := set .annotations "runbook_url" (printf "%s#%s" $runbooks (lower .alert)) }}
        {{- end }}
        {{- if and $scraped (eq .alert "MultiraftOperatorAbsent") }}
        {{- /* The operator of another release does not count. A PodMonitor's job is its namespace and name. */}}
        {{- $_ := set . "expr" (printf `absent(multiraft_operator_resources{job="%s/%s"})` $.Release.Namespace (include "multiraft.fullname" $)) }}
        {{- end }}
        - {{- toYaml . | nindent 10 }}
        {{- end }}
---
{{- end }}
{{- if (.dashboard).enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "multiraft.fullname" $ }}-dashboard
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" $ | nindent 4 }}
    {{- with .dashboard.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
data:
  multiraft.json: |
    {{- $.Files.Get "files/dashboard.json" | trim | nindent 4 }}
{{- end }}
{{- end }}
