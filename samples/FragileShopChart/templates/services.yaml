{{- range $name, $service := .Values.services }}
{{- $isRedundant := gt (int $service.replicas) 1 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "shop.labels" $name | nindent 4 }}
spec:
  replicas: {{ $service.replicas }}
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  template:
    metadata:
      labels: {{- include "shop.labels" $name | nindent 8 }}
    spec:
      nodeSelector: {{- include "shop.place" $ | nindent 8 }}
      {{- if $isRedundant }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: {{ $name }}
      {{- end }}
      containers:
        - name: {{ $name }}
          image: {{ $.Values.repository }}/{{ $name }}:{{ $.Chart.AppVersion }}
          env:
            - name: {{ if $service.worker }}DOTNET{{ else }}ASPNETCORE{{ end }}_ENVIRONMENT
              value: {{ $.Values.environment }}
            {{- range $key, $value := $service.settings }}
            - name: {{ $key }}
              value: {{ quote $value }}
            {{- end }}
            {{- range $key, $secret := $service.secrets }}
            - name: {{ $key }}
              valueFrom:
                secretKeyRef: {{- toYaml $secret | nindent 18 }}
            {{- end }}
          resources: {{- toYaml $.Values.resources | nindent 12 }}
          {{- toYaml ($service.probes | default $.Values.probes) | nindent 10 }}
{{- if not $service.worker }}
          ports:
            - name: http
              containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector:
    app.kubernetes.io/name: {{ $name }}
  ports:
    - name: http
      port: 80
      targetPort: http
{{- end }}
{{- if $isRedundant }}{{ include "shop.budget" $name }}{{ end }}
{{- end }}
