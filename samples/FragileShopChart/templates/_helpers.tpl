{{- define "shop.labels" -}}
app.kubernetes.io/name: {{ . }}
app.kubernetes.io/part-of: shop
{{- end }}

{{- define "shop.place" -}}
topology.kubernetes.io/region: {{ .Values.region }}
topology.kubernetes.io/zone: {{ .Values.zone }}
{{- end }}

{{- define "shop.budget" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ . }}
{{- end }}
