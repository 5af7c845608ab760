{{- if (.Values.networkPolicy).enabled }}
# Probes come from the Kubernetes node itself and always pass. What the operator reaches is not limited.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "multiraft.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "multiraft.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  {{- with .Values.networkPolicy.metricsFrom }}
  ingress:
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - {port: http, protocol: TCP}
  {{- end }}
{{- end }}
