apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "multiraft.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "multiraft.labels" . | nindent 4 }}
  {{- if (.Values.uninstall).orphan }}
  annotations:
    multiraft.io/orphan-groups: "true"
  {{- end }}
spec:
  replicas: {{ .Values.replicas }}
  {{- if or (.Values.backups).claimName (include "multiraft.watched" .) }}
  # The old pod is told to end first: the new one could wait for ever for the volume with backups, and with other namespaces both would work at once for long.
  # Recreate would say so, too, but server-side apply cannot change to it.
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 0, maxUnavailable: "100%"}
  {{- end }}
  selector:
    matchLabels:
      {{- include "multiraft.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- /* The first wins in a merge: without its selector's labels the Deployment would be refused. */}}
        {{- merge (include "multiraft.selectorLabels" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        {{- merge (dict) (.Values.podAnnotations | default dict) (dict "kubectl.kubernetes.io/default-container" "operator") | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ include "multiraft.serviceAccountName" . | quote }}
      automountServiceAccountToken: true
      {{- include "multiraft.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 30
      containers:
        - name: operator
          image: {{ include "multiraft.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy | default "IfNotPresent" }}
          env:
            - name: MULTIRAFT_NODE_IMAGE
              value: {{ include "multiraft.nodeImage" . | quote }}
            - name: MULTIRAFT_WATCH_NAMESPACE
              value: {{ include "multiraft.watched" . | quote }}
            {{- if .Values.rbac.readNodes }}
            - name: MULTIRAFT_READ_NODES
              value: "true"
            {{- end }}
            {{- if (.Values.backups).claimName }}
            - name: MULTIRAFT_BACKUP_VOLUME
              value: /backups
            {{- end }}
            {{- with (.Values.backups).s3Endpoints }}
            - name: MULTIRAFT_BACKUP_S3_ENDPOINTS
              value: {{ join "," . | quote }}
            {{- end }}
            {{- if (.Values.backups).workloadIdentity }}
            - name: MULTIRAFT_BACKUP_WORKLOAD_IDENTITY
              value: "true"
            {{- end }}
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: JAVA_TOOL_OPTIONS
              value: {{ .Values.javaOptions | quote }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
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
          {{- with .Values.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            {{- include "multiraft.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            {{- if (.Values.backups).claimName }}
            - name: backups
              mountPath: /backups
            {{- end }}
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        {{- with (.Values.backups).claimName }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ . | quote }}
        {{- end }}
